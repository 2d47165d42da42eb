/** A form that was refused stands again as it was sent, with what is wrong with it. */
import type { BodyIn, Operation, ParamsOf } from '#contract/operation'
import { Problem } from '../../../shared/client.ts'
import { useLanguage } from '../../../shared/i18n.ts'
import { useSync } from '../../../shared/offline/useSync.ts'

export interface Refused<O> {
  /** Of the act. */
  id: string
  /** Sent again under the same ids it is the same thing, and the refusal is forgotten. */
  params: ParamsOf<O>
  body: BodyIn<O>
  /** What the person had seen before they wrote it. */
  base: unknown
  problem: Problem
}

/** What of this kind was refused last and neither sent again nor given up. @param where the params that name the form */
export function useRefused<O extends Operation>(operation: O, where: Partial<ParamsOf<O>> = {}): Refused<O> | undefined {
  const language = useLanguage()
  const { told } = useSync()
  const found = told.findLast(
    ({ act, receipt }) =>
      receipt.outcome === 'REFUSED' &&
      act.operation === operation.id &&
      Object.entries(where).every(([name, value]) => act.params[name] === value),
  )
  if (found === undefined) return undefined
  const { act, receipt } = found
  const { code, status, title, fields } = receipt.problem ?? { code: '', status: 0, title: { zh: '', en: '' }, fields: [] }
  return {
    id: act.id,
    params: act.params as ParamsOf<O>,
    body: act.body as BodyIn<O>,
    base: act.base,
    problem: new Problem(code, status, title[language], fields),
  }
}
