/** The names that these exports had in earlier releases, for code outside this repository. */
/** @deprecated Use `civilServantProcedures`. */
export { civilServantProcedures as ofServants } from './servants.ts'
