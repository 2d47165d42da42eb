/** Form wizard with one field per page and a final review page. A form with at most one required field uses a single page. */
import { type ReactNode, useEffect, useRef, useState } from 'react'
import { useLocation, useSearch } from 'wouter'
import { amissIn, type Answers, asked as askedIn, given, isEmpty, isKnown } from '#procedures'
import { answerInWords, formOf, type Guide } from '../../../shared/core/cases/said.ts'
import type { Problem } from '../../../shared/client.ts'
import { useLocalize, useT } from '../../../shared/i18n.ts'
import { useLargeText } from '../../../shared/appearance.ts'
import { AreaSearch, type Place } from '../../party-life/floating/AreaSearch.tsx'
import '../../party-life/floating/floating.css'
import { Facts } from '../../ui/Facts.tsx'
import { today } from '../../ui/days.ts'
import { Page } from '../../ui/Page.tsx'
import { ReadAloud } from '../../ui/ReadAloud.tsx'
import { ErrorMessage } from '../../ui/Wrong.tsx'
import { ProcedureField } from './ProcedureField.tsx'

interface QuestionsProps {
  guide: Guide
  form: string | null
  back: string
  answers: Answers
  onChange: (answers: Answers) => void
  place?: { chosen: Place | undefined; choose: (place: Place | undefined) => void }
  act: string
  busy: boolean
  problem: Problem | null
  onSend: (answers: Answers) => Promise<void>
  /** Starts on the review page, for prefilled forms. */
  begin?: 'check' | undefined
  /** A field that the user has already filled in. It is skipped, but can be changed from the review page. */
  answered?: string | undefined
  /** The subject, shown on the first page and the review page. */
  lead?: string | undefined
  /** Rendered at the top of the starting page. */
  children?: ReactNode
}

/** Returns true for a township or village code (GB/T 10114). A county is too broad to identify a counter. */
const isNear = (place: Place | undefined): boolean => place !== undefined && place.code.slice(6, 9) !== '000'

export function Questions({
  guide,
  form: name,
  back,
  answers,
  onChange,
  place,
  act,
  busy,
  problem,
  onSend,
  begin,
  answered,
  lead,
  children,
}: QuestionsProps) {
  const t = useT()
  const localize = useLocalize()
  const elder = useLargeText()
  const [, navigate] = useLocation()
  const search = useSearch()
  const form = Object.fromEntries(Object.entries(formOf(guide, name)).filter(([, { atCounter }]) => atCounter !== true))
  const questions = askedIn(form, answers)
  // With one required field, show it together with the optional fields and skip the review page.
  const needed = Object.values(form).filter((field) => field.optional !== true && !isKnown(field))
  const isShort = place === undefined && questions.length > 0 && needed.length < 2
  const pages = isShort ? [''] : [...(place === undefined ? [] : ['place']), ...questions.map(([key]) => key), 'check']
  const faults = questions.map(([key, field]) => [key, amissIn(key, field, answers, { today: today() })] as const)
  const open = place !== undefined && !isNear(place.chosen) ? 'place' : (faults.find(([, fault]) => fault !== undefined)?.[0] ?? 'check')
  // Never go past the first invalid field, even if the URL asks for a later page.
  const wanted = pages.indexOf(new URLSearchParams(search).get('q') ?? begin ?? '')
  const at = isShort ? 0 : Math.min(Math.max(0, wanted), pages.indexOf(open))
  const page = pages[at]
  const [tried, setTried] = useState('')
  const sent = useRef(false)
  const top = useRef<HTMLParagraphElement>(null)
  const here = isShort ? questions : questions.filter(([key]) => key === page)
  /** @param again true when editing from the review page, so that "next" returns there */
  const toAt = (next: string | undefined, again = false) => {
    const address = new URLSearchParams(search)
    address.set('q', next ?? '')
    if (again) address.set('again', '')
    else address.delete('again')
    navigate(`?${address.toString()}`)
  }
  useEffect(() => top.current?.focus({ preventScroll: true }), [page])

  // Go to the field that the server rejected.
  useEffect(() => {
    const [, part, key] = problem?.fields[0]?.path.split('.') ?? []
    const there = part === 'areaCode' ? 'place' : key
    if (there !== undefined && pages.includes(there)) toAt(there)
    // oxlint-disable-next-line react-hooks/exhaustive-deps -- once for each refusal
  }, [problem])

  const goOn = () => {
    if (isShort ? open !== 'check' : page === open) return setTried(open)
    if (isShort) return void send()
    const again = new URLSearchParams(search).has('again')
    // A changed value can make another field required. Show that field's error.
    if (again && open !== 'check') setTried(open)
    toAt(again ? open : pages.slice(at + 1).find((next) => next !== answered), again && open !== 'check')
  }
  const send = async () => {
    // Ignore a double tap.
    if (sent.current) return
    sent.current = true
    await onSend(given(form, answers))
    sent.current = false
  }
  const aloud = here.flatMap(([, { words, why }]) => [localize(words), why === undefined ? '' : localize(why)]).join('\n')
  return (
    <Page
      title={localize(guide.words)}
      back={back}
      foot={
        <button type="button" className="button wide" disabled={busy} onClick={page === 'check' ? () => void send() : goOn}>
          {page === 'check' || isShort ? act : t('mobile.services.next')}
        </button>
      }
    >
      <p className="quiet" ref={top} tabIndex={-1}>
        {pages.length > 1 && t('mobile.services.at', { at: pages.slice(0, at).filter((one) => one !== answered).length + 1 })}
      </p>
      {lead !== undefined && (at === 0 || page === 'check') && <p className="lead">{lead}</p>}
      {(at === 0 || page === begin) && children}
      <ErrorMessage problem={problem} />
      {page === 'place' && place !== undefined && (
        <section className="card">
          <AreaSearch
            label={t(guide.own === null ? 'mobile.services.where' : 'mobile.services.place')}
            hint={t('mobile.services.placeHint')}
            place={place.chosen}
            wrong={tried === page ? t('mobile.services.placeMissing') : undefined}
            onChange={place.choose}
          />
          {place.chosen !== undefined && !isNear(place.chosen) && (
            <p className="note bad" role="alert">
              {t('mobile.services.placeMissing')}
            </p>
          )}
        </section>
      )}
      {here.map(([key, field]) => {
        const fault = tried === key ? faults.find(([one]) => one === key)?.[1] : undefined
        return (
          <ProcedureField
            key={key}
            code={guide.code}
            name={key}
            field={field}
            area={place?.chosen?.code}
            value={answers[key]}
            error={fault && localize(fault)}
            onChange={(value) => onChange({ ...answers, [key]: value })}
            onEnter={goOn}
          />
        )
      })}
      {elder && aloud !== '' && <ReadAloud text={aloud} />}
      {page === 'check' && questions.length > 0 && (
        <section className="card" aria-labelledby="check">
          <h2 id="check">{t('mobile.services.check')}</h2>
          <Facts
            rows={[
              ...(place?.chosen === undefined || place.chosen.name === ''
                ? []
                : ([
                    [
                      t(guide.own === null ? 'mobile.services.where' : 'mobile.services.home'),
                      place.chosen.name,
                      () => toAt('place', true),
                    ],
                  ] as const)),
              ...questions.map(
                ([key, field]) =>
                  [
                    localize(field.short ?? field.words),
                    isEmpty(answers[key]) ? '—' : answerInWords(field, answers[key], localize),
                    () => toAt(key, true),
                  ] as const,
              ),
            ]}
          />
        </section>
      )}
    </Page>
  )
}
