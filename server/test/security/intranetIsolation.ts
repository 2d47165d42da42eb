/**
 * Names and texts that must never appear on the extranet. They are derived from the intranet's code, so new ones are covered automatically.
 */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { innerOperations } from '#contract/intranet'
import { intranetProcedures } from '#procedures/intranet'
import { intranetModules } from '../../intranet.ts'
import { filesBelow } from '../static/importGraph.ts'

export const projectRoot = fileURLToPath(new URL('../../..', import.meta.url))

export const intranetTables = intranetModules.flatMap(({ tables }) => tables.map(({ table }) => table))

const intranetRules = JSON.parse(readFileSync(join(projectRoot, 'rules/intranet.json'), 'utf8')) as { rules: { id: string }[] }

/** Strings that only the intranet uses. */
const intranetTerms = [
  ...intranetTables,
  ...innerOperations.flatMap(({ id, summary }) => [id, ...(summary.zh.length >= 8 ? [summary.zh] : [])]),
  ...intranetRules.rules.map(({ id }) => id),
  ...intranetProcedures.flatMap(({ code }) => [`"${code}"`]),
  ...'干部档案 任免审批表 公务员登记 职级晋升'.split(' '),
]

const collectTexts = (messages: unknown): string[] =>
  typeof messages === 'string' ? [messages] : Object.values(messages as object).flatMap(collectTexts)

/** Intranet UI texts that are long enough to be unique. */
export const intranetTexts = filesBelow(projectRoot, 'web/intranet/i18n', new Set(['.json']))
  .filter((path) => path.endsWith('.zh.json'))
  .flatMap((file) => collectTexts(JSON.parse(readFileSync(join(projectRoot, file), 'utf8'))))
  .filter((sentence) => sentence.length >= 16)

/** Lists the intranet-only strings that occur in this text. */
export const findIntranetTerms = (text: string, extraTerms: readonly string[] = []): string[] =>
  [...intranetTerms, ...extraTerms].filter((name) => text.includes(name))
