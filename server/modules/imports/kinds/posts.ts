import type { ImportDefinition } from '../definition.ts'

export const postsImport = {} as ImportDefinition
