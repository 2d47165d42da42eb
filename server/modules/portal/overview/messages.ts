/** One-sentence messages for the activity feed. They never name a person. */
import { segmentKinds } from '#contract/party-life/meetings'
import type { AboutGathering } from '#modules/party-life/meetings'
import type { Event, LocalizedText } from '#platform'
import { within } from '#rules'

/** The data needed to describe an event. */
export interface Told {
  event: Pick<Event, 'type' | 'data'>
  /** The organisation's short name. */
  name: string
  gathering: AboutGathering | undefined
  /** Names of other organisations by id. */
  names: ReadonlyMap<string, string>
}

const said = (zh: string, en: string): LocalizedText => ({ zh, en })

/** Formats a gathering as `主题党日、党课“学习新党章”`. The Chinese omits kinds that the title already contains. */
function titled(gathering: AboutGathering | undefined): LocalizedText {
  if (gathering === undefined) return said('活动', 'a gathering')
  const kinds = gathering.kinds.filter((kind) => !gathering.title.includes(segmentKinds.words[kind].zh))
  return said(
    `${kinds.map((kind) => segmentKinds.words[kind].zh).join('、')}“${gathering.title}”`,
    `${gathering.kinds.map((kind) => within(segmentKinds.words[kind]).en).join(', ')} “${gathering.title}”`,
  )
}

type Teller = (told: Told, titled: LocalizedText) => LocalizedText

const other = ({ event, names }: Told, key: string) => names.get(String(event.data[key])) ?? ''

const tellers: Record<string, Teller> = {
  'meetings.gathering.notified': ({ name }, g) => said(`${name}通知${g.zh}`, `${name} announced ${g.en}`),
  'meetings.gathering.postponed': ({ name }, g) => said(`${name}推迟${g.zh}`, `${name} postponed ${g.en}`),
  'meetings.gathering.cancelled': ({ name }, g) => said(`${name}取消${g.zh}`, `${name} cancelled ${g.en}`),
  'meetings.gathering.started': ({ name }, g) => said(`${name}开始${g.zh}`, `${name} began ${g.en}`),
  'meetings.gathering.startTakenBack': ({ name }, g) => said(`${name}还没有开始${g.zh}`, `${name} has not begun ${g.en} yet`),
  'meetings.gathering.confirmed': ({ name, event }, g) =>
    said(
      `${name}确认${g.zh}，应到 ${Number(event.data.expected)} 人，实到 ${Number(event.data.present)} 人`,
      `${name} confirmed ${g.en}: ${Number(event.data.present)} of ${Number(event.data.expected)} expected came`,
    ),
  'meetings.gathering.archived': ({ name }, g) => said(`${name}归档${g.zh}`, `${name} filed ${g.en}`),
  'members.member.registered': ({ name }) => said(`${name}登记 1 名党员`, `${name} registered a member`),
  'organisations.organisation.created': ({ name }) => said(`${name}成立`, `${name} was founded`),
  'organisations.organisation.renamed': ({ name }) => said(`${name}启用新名称`, `${name} took its new name`),
  'organisations.organisation.moved': (told) =>
    said(`${told.name}改隶${other(told, 'newParentId')}`, `${told.name} now stands under ${other(told, 'newParentId')}`),
  'organisations.organisation.merged': (told) =>
    said(`${told.name}并入${other(told, 'into')}`, `${told.name} was merged into ${other(told, 'into')}`),
  'organisations.organisation.split': (told) =>
    said(`${told.name}分出${other(told, 'newId')}`, `${other(told, 'newId')} was split off ${told.name}`),
  'organisations.organisation.dissolved': ({ name }) => said(`${name}撤销`, `${name} was dissolved`),
}

/** Checks whether events of this type appear in the feed. */
export const isTold = (type: string): boolean => type in tellers

/**
 * Formats an event's message.
 * @throws Error if the type does not appear in the feed
 */
export function sentenceOf(told: Told): LocalizedText {
  const teller = tellers[told.event.type]
  if (teller === undefined) throw new Error(`${told.event.type} has no feed message`)
  return teller(told, titled(told.gathering))
}
