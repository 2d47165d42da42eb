/** @deprecated Import `./engine/procedure.ts`. Definitions written for earlier releases import this path. */
export * from './engine/procedure.ts'
