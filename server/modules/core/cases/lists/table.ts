/** The cases of one procedure, with the columns and filters of its layout. */
import type { listCases } from '#contract/core/cases'
import { findChoiceProblem, parseChoices } from '#contract/core/choiceFilter'
import type { QueryOf, ReturnsOf } from '#contract/operation'
import { type Context, createMatcher, type Node, type Services, validationError } from '#platform'
import { isChosen, isMember } from '#procedures'
import { findProcedure } from '#procedures/definitions'
import { listOfficeCases } from '../officeList.ts'
import { filterPages } from './filterPages.ts'
import { getListLayout } from './layout.ts'

type Query = QueryOf<typeof listCases>
type Page = ReturnsOf<typeof listCases>

/** Returns the text of a text answer, or the name of a selected record or member. */
export const answerText = (answer: unknown): string =>
  isChosen(answer) || isMember(answer) ? answer.name : typeof answer === 'string' ? answer : ''

/** Case, identity and phone numbers are found through indexes. */
const isNumber = (search: string): boolean => /^[\d\sX-]{11,}$/i.test(search.normalize('NFKC'))

/**
 * Lists an office's cases. Filters run on the rows as the caller sees them, so they reveal no hidden answer.
 * @throws DomainError INVALID for a filter without a known procedure, an unknown choice, or a reversed period
 */
export async function listFilteredCases(ctx: Context, keys: Pick<Services, 'secrets'>, node: Node, query: Query): Promise<Page> {
  const { q, from, until } = query
  if ((query.table ?? query.choices ?? from ?? until) === undefined) return listOfficeCases(ctx, keys, node, query)
  const defined = findProcedure(query.procedure ?? '')
  if (defined === undefined)
    throw validationError('INVALID', 'query.procedure', '请先选择事项，再筛选。', 'Choose a procedure before filtering.')
  assertPeriod(query)
  const { fields, dayField } = getListLayout(defined)
  const choices = parseChoices(query.choices)
  const problem = findChoiceProblem(choices, fields)
  if (problem !== undefined) throw validationError('INVALID', 'query.choices', problem.zh, problem.en)
  const search = q === undefined || isNumber(q) ? undefined : q
  const load = (paging: Pick<Query, 'cursor' | 'limit'>) =>
    listOfficeCases(ctx, keys, node, { ...query, ...paging, q: search === undefined ? q : undefined }, Object.keys(fields))
  if ((search ?? query.choices ?? from ?? until) === undefined) return load(query)
  const matches = createMatcher(search)
  return filterPages(query, load, ({ name, receivedByName, said, openedOn }) => {
    const day = dayField === null ? openedOn : answerText(said[dayField])
    const texts = Object.entries(said).map(([key, answer]) => fields[key]?.options?.[answerText(answer)]?.zh ?? answerText(answer))
    return (
      (from === undefined || day >= from) &&
      (until === undefined || (day !== '' && day <= until)) &&
      choices.every(([key, option]) => [said[key]].flat().includes(option)) &&
      matches({ names: [name, receivedByName], texts })
    )
  })
}

/** @throws DomainError INVALID if the period ends before it starts */
export function assertPeriod({ from, until }: Pick<Query, 'from' | 'until'>): void {
  if (from !== undefined && until !== undefined && until < from)
    throw validationError('INVALID', 'query.until', '结束日期不能早于开始日期。', 'The end date must not be before the start date.')
}
