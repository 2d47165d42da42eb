/** Demo cases of every kind in several counties, some waiting for the demo users. The other files in this folder hold their content. */
import { findPlaces } from '#modules/directory/agencies'
import { rosterOf } from '#modules/directory/members'
import { demoId } from '#modules/directory/organisations'
import type { Context, Services } from '#platform'
import { filled } from '#procedures'
import { findProcedure } from '#procedures/definitions'
import { addDays, dayOf } from '#rules'
import { consequencesOf } from '../workflow/stepHooks.ts'
import { burden } from './burden.ts'
import { command, onDuty } from './command.ts'
import { community } from './community.ts'
import { openness } from './openness.ts'
import { published } from './published.ts'
import { services as served } from './services.ts'
import { talents } from './talents.ts'
import { type Told, toldId } from './told.ts'
import { training } from './training.ts'
import { visits } from './visits.ts'
import { openWithPast, type Past } from '../open.ts'

const all: readonly Told[] = [...openness, ...published, ...training, ...visits, ...command, ...burden, ...talents, ...community, ...served]

export async function seed(ctx: Context, services: Services): Promise<void> {
  const today = dayOf(ctx.now)
  const places = new Map((await findPlaces(ctx, [...new Set(all.map(({ at }) => at))])).map((place) => [place.id, place]))
  const told = new Map<string, number>()
  for (const { procedure, at, area, steps } of all) {
    const [organisation, defined] = [places.get(at), findProcedure(procedure)]
    if (organisation === undefined || defined === undefined) continue
    const n = told.get(`${procedure} ${at}`) ?? 0
    told.set(`${procedure} ${at}`, n + 1)
    const id = toldId(procedure, at, n)
    // Link steps to the branch members' accounts, so that a demo user is not asked to review their own work.
    const members = organisation.kind === 'BRANCH' ? await rosterOf(ctx, organisation) : []
    const accounts = new Map([...onDuty, ...members.map(({ name, memberId }) => [name, demoId('account', memberId)] as const)])
    const rows: Past[] = []
    for (const [i, [step, side, name, daysAgo, answers = {}]] of steps.entries()) {
      const on = addDays(today, -daysAgo)
      const said = typeof answers === 'function' ? answers(today, members) : answers
      const opens =
        step === 'open'
          ? await consequencesOf(ctx, procedure)?.opens?.(
              ctx,
              services,
              { defined, organisation, areaCode: area, atOffice: true, on },
              said,
            )
          : undefined
      const form = defined.forms[(step === 'open' ? defined.opens : defined.steps[step])?.form ?? ''] ?? {}
      rows.push({
        id: demoId('step', id, `${i}`),
        step,
        side,
        on,
        ...(daysAgo === 0 ? {} : { at: `${on}T09:${10 + i * 4}:00+08:00` }),
        byName: name === '' ? null : name,
        nodeId: null,
        accountId: accounts.get(name) ?? null,
        answers: filled(form, said, on, opens ?? Object.fromEntries(Object.entries(said).filter(([key]) => form[key]?.brought))),
      })
    }
    await openWithPast(ctx, services, { id, organisation, procedure, areaCode: area, rows })
  }
}
