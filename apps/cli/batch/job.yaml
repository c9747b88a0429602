apiVersion: batch/v1
kind: Job
metadata:
  name: sweep
spec:
  completionMode: Indexed
  completions: 100 # the same total as in --part
  parallelism: 10
  backoffLimitPerIndex: 2
  template:
    spec:
      restartPolicy: Never
      containers:
        - name: sweep
          image: registry.example.org/my-sweep:1 # Node, and your project in /project
          workingDir: /project
          command: [node_modules/.bin/lightcone]
          args: [sweep, pings.ts, --part, auto/100, --workers, "2", --out, /parts]
          resources:
            requests: { cpu: "2", memory: 1Gi }
          volumeMounts:
            - { name: parts, mountPath: /parts }
      volumes:
        - name: parts
          persistentVolumeClaim:
            claimName: sweep-parts # with the access mode ReadWriteMany
