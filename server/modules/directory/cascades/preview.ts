/** Describes what the declared references will do when an organisation or agency ends. It counts with the conditions that the runner applies. */
import type { OpenWork } from '#modules/directory/organisations'
import { type Context, countAffected, listRules, type LocalizedText, countAffectedKinds } from '#platform'
import { findPlaces } from '#modules/directory/agencies'

interface Counted {
  count: number
  what: LocalizedText
}

/** Joins the counts into one sentence. @param outcome what happens to them */
function toSentence(items: readonly Counted[], outcome: LocalizedText): LocalizedText[] {
  if (items.length === 0) return []
  const zh = items.map(({ count, what }) => `${count}${what.zh}`).join('、')
  const en = items.map(({ count, what }) => `${what.en} (${count})`).join(', ')
  return [{ zh: `${zh}${outcome.zh}。`, en: `${outcome.en}: ${en}.` }]
}

function toBrackets(kinds: readonly { name: LocalizedText; count: number }[]): LocalizedText {
  if (kinds.length === 0) return { zh: '', en: '' }
  return {
    zh: `（${kinds.map(({ name, count }) => `${name.zh}${count}件`).join('、')}）`,
    en: ` (${kinds.map(({ name, count }) => `${name.en}: ${count}`).join('; ')})`,
  }
}

const outcomes = {
  merged: { zh: '将转至并入的党组织', en: 'These go to the organisation that takes over' },
  dissolved: { zh: '将移交上级', en: 'These go to the parent organisation' },
  closed: { zh: '将转至接办机构', en: 'These go to the successor' },
  ended: { zh: '将终止', en: 'These end' },
}

/** Lists the effects of a node's end on the records of all modules, and the records that block it. */
export async function describeReferences(ctx: Context, id: string, kind: 'merged' | 'dissolved' | 'closed'): Promise<OpenWork> {
  const [from] = await findPlaces(ctx, [id])
  const work: OpenWork = { effects: [], blockers: [] }
  if (from === undefined) return work
  const [passed, ended]: [Counted[], Counted[]] = [[], []]
  for (const target of listRules(ctx, kind)) {
    const { policy, what, describe } = target.rule
    const count = (what ?? describe) === undefined ? 0 : await countAffected(ctx, target, from)
    if (count === 0) continue
    if (describe !== undefined)
      work[policy === 'block' ? 'blockers' : 'effects'].push(describe(count, toBrackets(await countAffectedKinds(ctx, target, from))))
    else if (what !== undefined) (policy === 'end' ? ended : passed).push({ count, what })
  }
  work.effects.push(...toSentence(passed, outcomes[kind]), ...toSentence(ended, outcomes.ended))
  return work
}
