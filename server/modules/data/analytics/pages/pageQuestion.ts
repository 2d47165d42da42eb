/** Answers a typed question about a figure of `pageFigures`. It reads one period, place and level, and asks back about other words. */
import { formatPeriod } from '#contract/data/figures'
import { holds, isAgency } from '#contract/roles'
import { findPlaces } from '#modules/directory/agencies'
import { placeLabel } from '#modules/directory/areas'
import { type Context, DomainError, type LocalizedText, type Node, Scope, type Services, sql } from '#platform'
import { dayOf } from '#rules'
import { askBack, type FigureReply, maxUnread } from '../figureReply.ts'
import { standardize } from '../interpret/colloquial.ts'
import { commonTerms } from '../interpret/commonTerms.ts'
import { asksForAdvice, asksForQuantity } from '../interpret/intent.ts'
import { listPlaceTerms } from '../interpret/interpret.ts'
import { hasNegation, isFiller, type Token, tokenize, words } from '../interpret/terms.ts'
import { resolvePeriod, toMonthNumber, toMonthRange } from '../months.ts'
import { queryUnits } from '../units.ts'
import { type PageFigure, pageFigures } from './pageFigures.ts'

/** 服务站电话多少 has an unknown word too, but is no question about a figure. */
const asksForCount = /率|数量?$|([有了各]|党员)多少人?$|(多少|几)([个件条起期名]|党员)/
/** These ask for a figure without a word for a quantity. */
const impliesQuantity = /[超逾]期|[应待]换届|达标|满意度|情况$|各|全[省州市县区镇乡村]/

const seePage = { zh: '这项数据没有汇总数，请打开页面查看。', en: 'There is no total for this. Open the page to see the records.' }
const notAllowed = { zh: '当前岗位不能查看这项数据。', en: 'Your post cannot view this figure.' }

/** In 哪些支部需要换届, 需要 does not ask for advice. */
const toPlain = (text: string): string =>
  standardize(text).replace(/(?<!不需?|无需?)(?:需要?|要|应该|应当|(?:[到逾超]期|届满)了?[还仍尚]?(?:没有?|未))换届/, '应换届')

/** Finds the figure that a text asks for, without reading the database. A topic alone, such as 微心愿, asks for its page. */
export function findPageFigure(text: string): PageFigure | undefined {
  const plain = toPlain(text)
  if (asksForAdvice.test(plain) || !(asksForQuantity(plain) || impliesQuantity.test(plain))) return undefined
  return pageFigures.find(({ name }) => name.test(plain))
}

/** Enough for the townships of a county. */
const maxGroups = 30

/** Lists the units of one level below a unit, by area code. Empty if they are too many, or if the dimension is no level. */
async function listGroups(ctx: Context, unit: Node, dimension: string): Promise<Node[]> {
  const found = await queryUnits(
    ctx,
    sql`is_agency = ${isAgency(unit)} and level = ${dimension.toUpperCase()} and dissolved_on is null
      and id <> ${unit.id} and ${new Scope(unit.path).covers(sql`path`)}`,
  )
  if (found.length > maxGroups) return []
  const ids = found.toSorted((a, b) => a.areaCode.localeCompare(b.areaCode)).map(({ id }) => id)
  return (await findPlaces(ctx, ids)).toSorted((a, b) => ids.indexOf(a.id) - ids.indexOf(b.id))
}

/** Checks for a place that members come from, as 昭通 in 从昭通流入 and 昭通流入昆明. */
const isOrigin = (plain: string, { unit, at, text }: Token): boolean =>
  unit !== undefined &&
  (/(从|由|来自于?)$/.test(plain.slice(0, at)) ||
    /^的?(党员)?流入(?!党员|情况|多少|外地|[的了流有几人总数和与及、]|$)/.test(plain.slice(at + text.length)))

const toChoice = (tokens: readonly (Token | undefined)[], name: string): string =>
  tokens.map((token) => (token?.level ? '各' : '') + (token?.text ?? '')).join('') + name

async function readQuestion(ctx: Context, figure: PageFigure, plain: string) {
  const today = dayOf(ctx.now)
  const now = toMonthNumber(today)
  const own = words(`${figure.name.exec(plain)?.[0] ?? ''}|${figure.words ?? ''}|哪些|还有`, {})
  const terms = [...own, ...(await listPlaceTerms(ctx, ctx.post.node, plain)), ...commonTerms(now)]
  const tokens = tokenize(plain, terms)
    // 目前 has only a meaning, and 人数 or 件数 is one of the figure's own words.
    .filter(({ meaning: _meaning, ...token }) => !isFiller(token) && !figure.words?.split('|').includes(token.text.replace(/数$/, '')))
    .filter((token, n, all) => isOrigin(plain, token) || !(token.unit && all[n + 1]?.unit?.path.startsWith(token.unit.path)))
  // A place or period beside 除 or 以外 is not the one to count.
  const named = tokens.some(({ role }) => role === 'not' || role === 'notBefore') ? [] : tokens
  const places = named.filter((token) => token.unit)
  const place = places.length === 1 ? places.find((token) => !isOrigin(plain, token)) : undefined
  const time = named.find(({ period }) => period && figure.covers?.(resolvePeriod(period, today), now))
  const [unit = ctx.post.node] = place?.unit === undefined ? [] : await findPlaces(ctx, [place.unit.id])
  const isRanking = tokens.some(({ role, selection }) => role === 'which' || selection !== undefined)
  const grouping = tokens.find(({ dimension, level }) => figure.canGroup && dimension && (!level || isRanking))
  const groups = grouping?.dimension === undefined ? [] : await listGroups(ctx, unit, grouping.dimension)
  const applied = [place, time, groups.length > 0 ? grouping : undefined]
  const choices = [toChoice(applied, figure.label.zh)]
  if (figure.related?.cue.test(plain)) choices.unshift(toChoice([place, named.find(({ period }) => period)], figure.related.question))
  return {
    unit,
    groups,
    period: time?.period && toMonthRange(resolvePeriod(time.period, today)),
    unread: tokens.filter((token) => !applied.includes(token)),
    choices: choices.map((q) => ({ label: q, q })),
  }
}

/** @returns undefined if the text is about something else */
export async function answerPageQuestion(
  ctx: Context,
  perform: Services['perform'],
  { figure, text, language }: { figure: PageFigure; text: string; language: keyof LocalizedText },
): Promise<FigureReply | undefined> {
  const plain = toPlain(text)
  const { unit, groups, period, unread, choices } = await readQuestion(ctx, figure, plain)
  const ignored = unread.map((token) => token.text)
  const isOffTopic = unread.some(({ isUnknown, measure }) => isUnknown ?? measure) && !asksForCount.test(plain)
  if (isOffTopic || ignored.join('').length > maxUnread) return undefined
  const title = figure.label[language]
  const mayRead = holds(ctx.post.role, figure.needs, true)
  const link = mayRead ? `/console${figure.path.replace(':scope', unit.id)}` : '/console/data'
  const refuse = (reason: LocalizedText): FigureReply => ({
    title,
    text: reason[language],
    link,
    ...(unread.length > 0 && { choices: [] }),
  })
  if (!mayRead) return refuse(figure.hint ?? notAllowed)
  try {
    const reading = await figure.read({ ctx, perform, unit, period })
    if (reading === undefined) return refuse(figure.hint ?? seePage)
    if (unread.length > 0) {
      // A rate also answers a negated question, but a count would be its opposite.
      const isOpposite = ignored.some(hasNegation) && !figure.label.zh.includes('率')
      return { ...askBack(ignored, isOpposite ? [] : choices, language), link }
    }
    const when = reading.period ? formatPeriod(reading.period, language) : { zh: '截至目前', en: 'until today' }[language]
    const sentences = [
      { zh: `${unit.name}，${when}，${title}：${reading.zh}`, en: `${placeLabel(unit.name).en}, ${when}. ${title}: ${reading.en}` }[
        language
      ],
    ]
    for (const group of groups) {
      const own = await figure.read({ ctx, perform, unit: group, period })
      if (own !== undefined) sentences.push(`${group.name} ${own[language]}`)
    }
    if (figure.definition !== undefined) sentences.push({ zh: '口径：', en: 'Definition: ' }[language] + figure.definition[language])
    const query = new URLSearchParams(reading.query).toString()
    return { title, text: sentences.join(language === 'zh' ? '' : ' '), link: query === '' ? link : `${link}?${query}` }
  } catch (error) {
    if (!(error instanceof DomainError)) throw error
    return refuse(error.sentence)
  }
}
