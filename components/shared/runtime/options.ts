/** Options that every role has. */
export interface Common {
  readonly brokers: string[];
  readonly clientConfig?: string;
  readonly timeout: number;
  readonly json: boolean;
  readonly terminationLog: string;
}
