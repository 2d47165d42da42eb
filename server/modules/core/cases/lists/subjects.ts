/**
 * Names a case by its subject. Notifications are stored unencrypted and outlive posts and erasure, so they hold only the end of the case
 * number. The subject replaces it when the inbox is read.
 */
import { type Context, type LocalizedText, type Services, sql, type TableRow } from '#platform'
import type { Answers, CompiledCondition, Procedure } from '#procedures'
import { findProcedure } from '#procedures/definitions'
import { loadListedAnswers } from '../list.ts'
import { isOwnCase } from '../personCases.ts'
import { mayReadProcedure } from '../workflow/parties.ts'
import { answerText } from './table.ts'

type Keys = Pick<Services, 'secrets'>
type CaseRow = Pick<TableRow<'cases.case'>, 'id' | 'county' | 'procedure' | 'version'> & { isOwn: boolean; nodeIds: string[] }

/** In characters. */
const maxSubjectLength = 24

/** Shortens a typed text to one line. */
export function shortenSubject(text: string): string {
  const characters = Array.from(text.replaceAll(/\s+/g, ' ').trim())
  return characters.slice(0, maxSubjectLength).join('') + (characters.length > maxSubjectLength ? '…' : '')
}

/** Returns the first listed text or record of the opening form, shortened to one line. Empty if there is none. */
export function getCaseSubject({ forms, opens }: Procedure<CompiledCondition>, answers: Answers): string {
  const texts = Object.entries(forms[opens.form] ?? {})
    .filter(([, { listed, type }]) => listed === true && (type === 'text' || type === 'entry'))
    .map(([key]) => shortenSubject(answerText(answers[key])))
  return texts.find(Boolean) ?? ''
}

/** Finds the post in which the user may read the case: null for their own case, and undefined if its subject stays hidden. */
function findReadingPost(ctx: Context, { procedure, version, isOwn, nodeIds }: CaseRow): Context['post'] | null | undefined {
  const defined = findProcedure(procedure, version)
  if (defined === undefined || defined.sealed === true) return undefined
  if (isOwn) return null
  // These procedures exclude single officers.
  if (defined.apart !== undefined) return undefined
  return ctx.account.posts.find((post) => nodeIds.includes(post.node.id) && mayReadProcedure({ post }, defined, post.node))
}

/** Loads the person and subject of each case. The reader's own name is given only if there is no other subject. */
async function loadSubjects(ctx: Context, keys: Keys, rows: readonly CaseRow[]): Promise<[caseId: string, parts: string[]][]> {
  const answers = await loadListedAnswers(ctx, keys, rows)
  const people = await ctx.query(sql<Pick<TableRow<'cases.concerned'>, 'caseId' | 'field' | 'name'>>`
    select case_id, field, name from cases.concerned
    where county = any(${rows.map(({ county }) => county)}::text[]) and case_id = any(${rows.map(({ id }) => id)}::uuid[]) order by field`)
  return rows.map(({ id, procedure, version }) => {
    const defined = findProcedure(procedure, version)
    const subject = defined === undefined ? '' : getCaseSubject(defined, answers.get(id) ?? {})
    const name = people.find(({ caseId, field }) => caseId === id && defined?.forms[defined.opens.form]?.[field] !== undefined)?.name ?? ''
    return [id, [...new Set([name === ctx.account.name && subject !== '' ? '' : name, subject])].filter(Boolean)]
  })
}

interface Titled {
  title: LocalizedText
  href: string
}

const numberInTitle = { zh: /（尾号\d{4}）/, en: /\(…\d{4}\)/ }
const caseIdOf = ({ title, href }: Titled): string | undefined =>
  numberInTitle.zh.test(title.zh) ? /^\/cases\/([\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12})/.exec(href)?.[1] : undefined

/** Puts subjects into the titles of the caller's notifications. Confidential, erased and no longer readable cases keep their number. */
export async function withCaseSubjects<Item extends Titled>(ctx: Context, keys: Keys, notifications: Item[]): Promise<Item[]> {
  const ids = notifications.flatMap((item) => caseIdOf(item) ?? [])
  if (ids.length === 0) return notifications
  const rows = await ctx.query(sql<CaseRow>`
    select k.id, k.county, k.procedure, k.version, ${isOwnCase(ctx)} as is_own,
      array(select t.node_id::text from cases.turn t where t.county = k.county and t.case_id = k.id and t.node_id is not null) as node_ids
    from cases.case k where k.id = any(${ids}::uuid[]) and k.key_sealed is not null`)
  const subjects = new Map<string | undefined, string[]>()
  for (const [post, readable] of Map.groupBy(rows, (row) => findReadingPost(ctx, row)))
    if (post !== undefined)
      for (const [id, parts] of await ctx.as({ ...ctx.caller, post }, (postCtx) => loadSubjects(postCtx, keys, readable)))
        subjects.set(id, parts)
  return notifications.map((item) => {
    const parts = subjects.get(caseIdOf(item)) ?? []
    if (parts.length === 0) return item
    // A replacer function keeps `$` in a user's text literal.
    const zh = item.title.zh.replace(numberInTitle.zh, () => `（${parts.join('，')}）`)
    return { ...item, title: { zh, en: item.title.en.replace(numberInTitle.en, () => `(${parts.join(', ')})`) } }
  })
}
