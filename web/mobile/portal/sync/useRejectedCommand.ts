/** Gives a form the values and error of its rejected offline command. */
import { useMemo } from 'react'
import type { BodyIn, Operation, ParamsOf } from '#contract/operation'
import { Problem } from '../../../shared/client.ts'
import { useLanguage } from '../../../shared/i18n.ts'
import { useSync } from '../../../shared/offline/useSync.ts'
import { getCommandPage } from './kinds.ts'

export interface RejectedCommand<O> {
  /** The command's ID. */
  id: string
  /** Resending with the same IDs replaces the command and clears the rejection. */
  params: ParamsOf<O>
  body: BodyIn<O>
  /** The data that the user saw before editing. */
  base: unknown
  problem: Problem
  /** The path of the page where the user corrects the command. */
  page: string
}

/**
 * Returns the latest rejected command of this operation that the user has not resent or discarded.
 * @param where the path parameters that identify the form
 */
export function useRejectedCommand<O extends Operation>(operation: O, where: Partial<ParamsOf<O>> = {}): RejectedCommand<O> | undefined {
  const language = useLanguage()
  const { told } = useSync()
  const found = told.findLast(
    ({ act, receipt }) =>
      receipt.outcome === 'REFUSED' &&
      act.operation === operation.id &&
      Object.entries(where).every(([name, value]) => act.params[name] === value),
  )
  const { code, status, title, fields } = found?.receipt.problem ?? { code: '', status: 0, title: { zh: '', en: '' }, fields: [] }
  // A form moves the focus for each new problem, so one rejection must remain one object while the user types.
  // oxlint-disable-next-line react/exhaustive-deps -- the command's ID stands for its receipt
  const problem = useMemo(() => new Problem(code, status, title[language], fields), [found?.act.id, language])
  if (found === undefined) return undefined
  const { act } = found
  return {
    id: act.id,
    params: act.params as ParamsOf<O>,
    body: act.body as BodyIn<O>,
    base: act.base,
    problem,
    page: getCommandPage(act),
  }
}
