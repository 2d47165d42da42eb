/**
 * Service guide (办事指南) for an item or life-event bundle. Needs no sign-in. The user's choices are in the URL (`situations`, `area`), so
 * a shared link shows the same guide and the application form is prefilled.
 */
import { useState } from 'react'
import { Link, useSearchParams } from 'wouter'
import type { ReturnsOf } from '#contract/operation'
import { getItem } from '#contract/public-services/services'
import { formatLegalBasis } from '#procedures/services'
import { formatDate } from '../../../shared/dates.ts'
import { dynamicKey, useLanguage, useLocalize, useT } from '../../../shared/i18n.ts'
import { usePrintArea } from '../../../shared/print.ts'
import { useOperation } from '../../../shared/query.ts'
import { Failed, Loading } from '../../../shared/states.tsx'
import { getAreaPrefix } from '../../party-life/floating/areaCodes.ts'
import { today } from '../../ui/days.ts'
import { Facts } from '../../ui/Facts.tsx'
import { Page } from '../../ui/Page.tsx'
import { ReadAloud } from '../../ui/ReadAloud.tsx'
import { LinkList } from '../../ui/LinkList.tsx'
import { parsePrefillParams } from './parsePrefillParams.ts'
import { Offices } from './Offices.tsx'
import { ServiceTerms, useServiceTerms } from './ServiceTerms.tsx'
import { useReaderArea } from './useReaderArea.ts'
import './items.css'

type Item = ReturnsOf<typeof getItem>

/** The code of a township or a village is longer. */
const countyCodeLength = 6

export function ItemGuide({ code }: { code: string }) {
  const t = useT()
  const request = useOperation(getItem, { params: { code }, query: {} })
  if (request.data !== undefined) return <ItemGuideContent item={request.data} />
  return (
    <Page title={t('mobile.services.title')} back="/services">
      {request.error ? <Failed problem={request.error} retry={() => void request.refetch()} /> : <Loading />}
    </Page>
  )
}

function ItemGuideContent({ item }: { item: Item }) {
  const t = useT()
  const [areaRef, printArea] = usePrintArea()
  const localize = useLocalize()
  const language = useLanguage()
  const [searchParams, setSearchParams] = useSearchParams()
  const { area, situations = [] } = parsePrefillParams(searchParams, item.situations)
  const withAnswers = (next: { area?: string | undefined; situations?: string[] }) => {
    const all = { area, situations, ...next }
    return new URLSearchParams({ situations: all.situations.join(), ...(all.area !== undefined && { area: all.area }) })
  }
  const answer = (next: Parameters<typeof withAnswers>[0]) => setSearchParams(withAnswers(next), { replace: true })
  const relevantPapers = item.papers.filter(({ when }) => when === null || situations.includes(when))
  const [requiredPapers, spared] = [
    relevantPapers.filter((paper) => paper.spared === null),
    relevantPapers.filter((paper) => paper.spared !== null),
  ]
  const facts = useFacts(item)
  const readerArea = useReaderArea()
  const termsArea = area ?? readerArea
  const terms = useServiceTerms(item.code, termsArea, item)
  const isLocalityKnown = termsArea !== undefined && getAreaPrefix(termsArea).length > countyCodeLength
  const termFacts = terms?.facts ?? []
  const isOffered = item.status === 'IN_USE'
  const warning = !isOffered ? t(dynamicKey(`items.status.${item.status}`)) : item.example ? t('items.example') : undefined
  const toBring = requiredPapers.length === 0 ? t('items.nothingToBring') : t('items.toBring', { count: requiredPapers.length })
  const tagsOf = ({ original, later }: Item['papers'][number]) => [
    ...(original ? [t('items.original')] : []),
    ...(later ? [t('items.later')] : []),
  ]
  const aloud = [
    localize(item.name),
    warning,
    terms?.notice,
    localize(item.about),
    ...termFacts.map((fact) => fact.join(': ')),
    toBring,
    ...requiredPapers.map((paper) => [localize(paper.name), ...tagsOf(paper)].join(', ')),
    ...facts.map((fact) => fact.join(': ')),
  ]
  const begin = (
    <Link href={`/services/${item.code}/apply?${withAnswers({})}`} className="button wide">
      {t('items.begin')}
    </Link>
  )
  return (
    <Page title={localize(item.name)} back="/services" foot={isOffered ? begin : undefined}>
      <div ref={areaRef} className="guide stack" data-title={localize(item.name)}>
        {warning !== undefined && <p className="card wait-edge">{warning}</p>}
        {terms?.notice !== undefined && <p className="note">{terms.notice}</p>}
        <p className="lead">{localize(item.about)}</p>
        <ServiceTerms terms={terms}>
          {!isLocalityKnown && isOffered && termFacts.length > 1 && <p className="note">{t('items.termsByArea')}</p>}
        </ServiceTerms>
        {Object.keys(item.situations).length > 0 && (
          <fieldset className="card guide-asks">
            <legend>{t('items.situations')}</legend>
            {Object.entries(item.situations).map(([key, words]) => (
              <label key={key} className="tick">
                <input
                  type="checkbox"
                  checked={situations.includes(key)}
                  onChange={({ target }) =>
                    answer({ situations: target.checked ? [...situations, key] : situations.filter((one) => one !== key) })
                  }
                />
                {localize(words)}
              </label>
            ))}
          </fieldset>
        )}
        <section className="card" aria-label={t('items.papers')}>
          <h2 className="guide-brings" aria-live="polite">
            {toBring}
          </h2>
          {requiredPapers.length > 0 && (
            <ol className="points">
              {requiredPapers.map((paper) => (
                <li key={paper.key}>
                  {localize(paper.name)}
                  {tagsOf(paper).map((mark) => (
                    <span key={mark} className="tag">
                      {mark}
                    </span>
                  ))}
                  {paper.when !== null && (
                    <small>{t('items.because', { situation: localize(item.situations[paper.when] ?? paper.name) })}</small>
                  )}
                </li>
              ))}
            </ol>
          )}
          {requiredPapers.some(({ later }) => later) && <p className="note">{t('items.laterHow')}</p>}
          <p className="note">{t('items.noOthers')}</p>
        </section>
        <ExplainedList
          title={t('items.spared')}
          points={spared.map((paper) => [localize(paper.name), paper.spared === null ? '' : localize(paper.spared)])}
        />
        <section className="card" aria-labelledby="facts">
          <h2 id="facts">{t('items.facts')}</h2>
          <Facts rows={facts} />
        </section>
        {isOffered && <Offices code={item.code} area={area} onChoose={(chosen) => answer({ area: chosen })} />}
        <ExplainedList
          title={t('items.conditions')}
          points={item.conditions.map(({ says, basis }) => [localize(says), localize(formatLegalBasis(basis))])}
        />
        {item.parts.length > 0 && (
          <section className="guide-asks" aria-labelledby="parts">
            <h2 id="parts">{t('items.parts')}</h2>
            <LinkList rows={item.parts.map(({ code, name }) => ({ href: `/services/${code}`, name: localize(name) }))} />
          </section>
        )}
        <p className="note">
          {t('items.basis', { laws: item.basis.map((law) => localize(formatLegalBasis(law))).join(' '), version: item.version })}
        </p>
        <p className="note guide-paper">{t('items.printed', { day: formatDate(today(), language), address: location.href })}</p>
        <div className="guide-acts">
          <ReadAloud text={aloud.filter(Boolean).join('\n')} />
          <ShareActions title={localize(item.name)} onPrint={printArea} />
        </div>
      </div>
    </Page>
  )
}

function useFacts({ promised, statutory, links, trips, results, deliveries }: Item): [name: string, value: string][] {
  const t = useT()
  const localize = useLocalize()
  const all = (some: Item['links']) => some.map(localize).join(t('items.and'))
  const facts: [string, string][] = [
    [t('items.promised'), promised === null ? t('items.atOnce') : t('items.within', { time: localize(promised) })],
    [t('items.statutory'), t('items.within', { time: localize(statutory) })],
    [t('items.links'), all(links)],
    [t('items.trips'), trips.now === 0 ? t('items.noTrip') : t('items.someTrips', { count: trips.now })],
    [t('items.results'), all(results)],
    [t('items.deliveries'), all(deliveries)],
  ]
  return facts.filter(([, value]) => value !== '')
}

function ExplainedList({ title, points }: { title: string; points: readonly (readonly [what: string, why: string])[] }) {
  if (points.length === 0) return null
  return (
    <section className="card" aria-label={title}>
      <h2>{title}</h2>
      <ul className="points">
        {[...new Map(points)].map(([what, why]) => (
          <li key={what}>
            {what}
            <small>{why}</small>
          </li>
        ))}
      </ul>
    </section>
  )
}

/** Print and share buttons. Without a share API it copies the URL, and if that fails it displays the URL. */
function ShareActions({ title, onPrint }: { title: string; onPrint: () => void }) {
  const t = useT()
  const [message, setMessage] = useState('')
  async function send() {
    const url = location.href
    try {
      if (typeof navigator.share === 'function') return await navigator.share({ title, url })
      await navigator.clipboard.writeText(url)
      setMessage(t('items.copied'))
    } catch (error) {
      if ((error as Error).name !== 'AbortError') setMessage(t('items.copyYourself', { address: url }))
    }
  }
  return (
    <>
      <div className="pair">
        <button type="button" className="button outline" onClick={onPrint}>
          {t('items.print')}
        </button>
        <button type="button" className="button outline" onClick={() => void send()}>
          {t('items.send')}
        </button>
      </div>
      <p className="note" role="status">
        {message || t('items.carries')}
      </p>
    </>
  )
}
