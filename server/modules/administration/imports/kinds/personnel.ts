/** The kind `personnel`. Its variants are intranet code, which the extranet must not load, so server/intranet.ts registers them. */
import { validationError } from '#platform/errors'
import type { ImportDefinition } from '../definition.ts'

const variants = new Map<string | null, ImportDefinition>()

/** Adds the definitions by variant. Each gets the whole file as one batch, because its rows refer to each other. */
export function registerPersonnelImports(definitions: Readonly<Record<string, ImportDefinition>>): void {
  for (const [variant, definition] of Object.entries(definitions)) variants.set(variant, definition)
}

function getVariant(variant: string | null): ImportDefinition {
  const definition = variants.get(variant)
  if (definition !== undefined) return definition
  throw validationError(
    'INVALID',
    'query.variant',
    '没有这类人事数据。请在内网的“人事数据导入”页面选择。',
    'There is no such personnel import. Choose one on the intranet’s import page.',
  )
}

export const personnelImport: ImportDefinition = {
  batchSize: Infinity,
  maxRows: 5000,
  format: (variant) => getVariant(variant).format(variant),
  preview: (ctx, run, values) => getVariant(run.variant).preview(ctx, run, values),
  requireApproval: async (ctx, run, ...rest) => getVariant(run.variant).requireApproval?.(ctx, run, ...rest),
  apply: (ctx, run, values) => getVariant(run.variant).apply(ctx, run, values),
  finish: async (ctx, run) => getVariant(run.variant).finish?.(ctx, run),
  undo: (ctx, run, rows) => getVariant(run.variant).undo(ctx, run, rows),
}
