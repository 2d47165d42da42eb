/** Stores shifts in the register, with the accounts that were chosen for their names. */
import type * as contract from '#contract/command/roster'
import type { DutyPerson, Shift } from '#contract/command/roster'
import type { BodyOf } from '#contract/operation'
import type { StepHooks } from '#modules/core/cases'
import { lastDayOfShift, registerToKeep, saveEntry, shiftAnswersOf, splitNames } from '#modules/directory/registers'
import { type Context, DomainError, type Node, put, relation, type Services, sql, validationError } from '#platform'
import { type Answers, isChosen } from '#procedures'
import { dayOf } from '#rules'
import { listStaffPosts } from './shifts.ts'

export type ShiftContent = Pick<Shift, 'day' | 'period' | 'start' | 'end' | 'officers' | 'deputy' | 'leader' | 'phone'> & { above?: string }

export const toAnswers = ({ officers, deputy, leader, phone, above, ...times }: ShiftContent): Answers => ({
  ...shiftAnswersOf(times),
  who: officers.map(({ name }) => name).join('、'),
  ...(deputy === null ? {} : { deputy: deputy.name }),
  leader: leader?.name,
  phone,
  ...(above ? { above } : {}),
})

/**
 * @param peopleByField by field of the request body
 * @throws DomainError INVALID if a name is not one name, or a chosen account is not that officer of the unit
 */
export async function assertPeople(ctx: Context, unit: Node, peopleByField: Record<string, readonly (DutyPerson | null)[]>): Promise<void> {
  const posts = await listStaffPosts(ctx, [unit.id], dayOf(ctx.now))
  for (const [field, people] of Object.entries(peopleByField)) {
    const invalid = (zh: string, en: string) => validationError('INVALID', `body.${field}`, zh, en)
    for (const { name, accountId } of people.filter((person) => person !== null)) {
      if (accountId === null && splitNames(name).length !== 1)
        throw invalid(`“${name}”不是一个人的姓名，请逐人填写。`, `“${name}” is not one person’s name. Enter each name separately.`)
      if (accountId !== null && !posts.some((post) => post.accountId === accountId && post.name === name))
        throw invalid(`${name}已不在本单位任职，请重新选择。`, `${name} holds no post at this unit. Choose another person.`)
    }
  }
}

/** Remembers the chosen accounts of stored shifts, and forgets those of names that are now given without one. */
export async function linkAccounts(ctx: Context, shifts: readonly (ShiftContent & { id: string })[]): Promise<void> {
  const rows = shifts.flatMap(({ id, officers, deputy, leader }) =>
    Object.entries({ who: officers, deputy: [deputy], leader: [leader] }).flatMap(([duty, people]) =>
      people.flatMap((person) => (person === null ? [] : { shiftId: id, duty, ...person, name: splitNames(person.name)[0] ?? '' })),
    ),
  )
  if (rows.length === 0) return
  const keys = rows.map(({ shiftId, duty, name }) => ({ shiftId, duty, name }))
  const linked = rows.flatMap(({ accountId, ...row }) => (accountId === null ? [] : { ...row, accountId }))
  await ctx.query(sql`
    delete from roster.assignee a using ${relation('roster.assignee', keys)} r where (a.shift_id, a.duty, a.name) = (r.shift_id, r.duty, r.name)`)
  await ctx.query(sql`insert into roster.assignee select * from ${relation('roster.assignee', linked)} r on conflict do nothing`)
}

/** Links the account of the colleague who accepts a swap. The procedure itself replaces the name. */
export const swapHooks: Partial<StepHooks> = {
  async moved(ctx, _services, { life }, added) {
    const { shift } = life.answers
    if (!isChosen(shift) || !added.some(({ step }) => step === 'take')) return
    const { id: accountId, name } = ctx.account
    const row = { shiftId: shift.entryId, duty: 'who', name: splitNames(name)[0] ?? '', accountId }
    await ctx.query(put('roster.assignee', ['shiftId', 'duty', 'name'], row))
  },
}

/** @throws DomainError INVALID, NOT_FOUND, ID_TAKEN, STALE_VERSION */
export async function putShift(
  ctx: Context,
  services: Services,
  unit: Node,
  id: string,
  body: BodyOf<typeof contract.putShift>,
): Promise<void> {
  const { officers, deputy, leader, version } = body
  await assertPeople(ctx, unit, { officers, deputy: [deputy], leader: [leader] })
  const entry = { answers: toAnswers(body), until: lastDayOfShift(body), ...(version === undefined ? {} : { version }) }
  await saveEntry(ctx, services, unit, registerToKeep(ctx, unit, 'shifts'), id, entry).catch((error: unknown) => {
    // The register names its own fields. A shift's name follows from its day and period.
    const path = error instanceof DomainError ? error.fields[0]?.path : undefined
    if (path === 'body.answers.name')
      throw validationError(
        'INVALID',
        'body.period',
        '当天已有该班次，请直接调整原班次。',
        'That day already has this shift. Change it instead.',
      )
    if (path === undefined) throw error
    const { zh, en } = (error as DomainError).sentence
    throw validationError('INVALID', path.replace('answers.', ''), zh, en)
  })
  await linkAccounts(ctx, [{ ...body, id }])
}
