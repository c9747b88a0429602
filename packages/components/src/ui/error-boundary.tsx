"use client";
import { Component, createRef, type ReactNode } from "react";
import { FailureNotice, type NoticeOptions } from "./failure-notice.tsx";

type Props = NoticeOptions & {
  /** After a failure, the children are drawn again when one of these values changes. */
  readonly resetKeys?: readonly unknown[];
  /** Replaces the whole notice. */
  readonly fallback?: ReactNode;
  readonly children: ReactNode;
};

type State = { readonly resetKeys: readonly unknown[]; readonly hasFailed: boolean };

/**
 * If drawing the children fails, a notice takes their place, and the rest of the page stays. The children lose their own state, so
 * the reader's work belongs in a session above the boundary. React reports the error in the console.
 */
export class ErrorBoundary extends Component<Props, State> {
  override state: State = { resetKeys: this.props.resetKeys ?? [], hasFailed: false };
  private readonly notice = createRef<HTMLDivElement>();

  static getDerivedStateFromProps({ resetKeys = [] }: Props, state: State) {
    const isSame = resetKeys.every((key, place) => Object.is(key, state.resetKeys[place]));
    return isSame ? null : { resetKeys, hasFailed: false };
  }

  static getDerivedStateFromError() {
    return { hasFailed: true };
  }

  override getSnapshotBeforeUpdate() {
    return this.state.hasFailed ? document.activeElement : null;
  }

  /** The notice gets the focus only if the failure has removed the element that had it. */
  override componentDidUpdate(_props: Props, _state: State, focused: Element | null) {
    if (focused?.isConnected === false) this.notice.current?.focus();
  }

  override render() {
    const { children, fallback, resetKeys: _, ...options } = this.props;
    if (!this.state.hasFailed) return children;
    if (fallback !== undefined) return fallback;
    return (
      <FailureNotice {...options} ref={this.notice} onRetry={() => this.setState({ hasFailed: false })} />
    );
  }
}
