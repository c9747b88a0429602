/** The properties of each type of node that need special treatment when searching for used names. */

/** Properties whose identifiers name members, labels or declarations, so they are not uses of a name. */
export const notUses: Readonly<Record<string, readonly string[]>> = {
  BreakStatement: ["label"],
  ClassDeclaration: ["id"],
  ClassExpression: ["id"],
  ContinueStatement: ["label"],
  FunctionDeclaration: ["id"],
  FunctionExpression: ["id"],
  ImportDeclaration: ["specifiers", "attributes"],
  LabeledStatement: ["label"],
  MetaProperty: ["meta", "property"],
  TSDeclareFunction: ["id"],
  TSEnumDeclaration: ["id"],
  TSEnumMember: ["id"],
  TSImportType: ["qualifier"],
  TSInterfaceDeclaration: ["id"],
  TSNamedTupleMember: ["label"],
  TSTypeAliasDeclaration: ["id"],
  TSTypePredicate: ["parameterName"],
};

/** The property that contains a member's name, which is a use of a name only if it is computed. */
export const memberName: Readonly<Record<string, string>> = {
  MemberExpression: "property",
  MethodDefinition: "key",
  Property: "key",
  PropertyDefinition: "key",
  TSMethodSignature: "key",
  TSPropertySignature: "key",
};

/** Properties that contain patterns. They declare names, and use names in default values, computed keys and annotations. */
export const patternsUnder: Readonly<Record<string, readonly string[]>> = {
  ArrowFunctionExpression: ["params"],
  CatchClause: ["param"],
  FunctionDeclaration: ["params"],
  FunctionExpression: ["params"],
  TSCallSignatureDeclaration: ["parameters"],
  TSConstructSignatureDeclaration: ["parameters"],
  TSConstructorType: ["parameters"],
  TSDeclareFunction: ["params"],
  TSDeclareMethod: ["params"],
  TSFunctionType: ["parameters"],
  TSIndexSignature: ["parameters"],
  TSMethodSignature: ["parameters"],
  VariableDeclarator: ["id"],
};
