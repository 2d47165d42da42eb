/** A form: native controls, why it is asked; one question a page and everything once more before it is sent, unless one answer is enough. */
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
  /** Where it begins, when everything was answered before. */
  begin?: 'check' | undefined
  /** A question that was answered on the way here: it is passed over, and can be changed on the last page. */
  answered?: string | undefined
  /** What it is about: said where it begins, and again where it is looked over. */
  lead?: string | undefined
  /** Stands above where it begins: what is asked for. */
  children?: ReactNode
}

/** A county has no counter for villages: it takes a township or a village (GB/T 10114). */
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
  // A single answer is looked over where it is written, with what may be added to it.
  const needed = Object.values(form).filter((field) => field.optional !== true && !isKnown(field))
  const isShort = place === undefined && questions.length > 0 && needed.length < 2
  const pages = isShort ? [''] : [...(place === undefined ? [] : ['place']), ...questions.map(([key]) => key), 'check']
  const faults = questions.map(([key, field]) => [key, amissIn(key, field, answers, { today: today() })] as const)
  const open = place !== undefined && !isNear(place.chosen) ? 'place' : (faults.find(([, fault]) => fault !== undefined)?.[0] ?? 'check')
  // Nobody comes past a question that is not answered, by whatever way.
  const wanted = pages.indexOf(new URLSearchParams(search).get('q') ?? begin ?? '')
  const at = isShort ? 0 : Math.min(Math.max(0, wanted), pages.indexOf(open))
  const page = pages[at]
  const [tried, setTried] = useState('')
  const sent = useRef(false)
  const top = useRef<HTMLParagraphElement>(null)
  const here = isShort ? questions : questions.filter(([key]) => key === page)
  /** @param again from the last page, to which one returns at once */
  const toAt = (next: string | undefined, again = false) => {
    const address = new URLSearchParams(search)
    address.set('q', next ?? '')
    if (again) address.set('again', '')
    else address.delete('again')
    navigate(`?${address.toString()}`)
  }
  useEffect(() => top.current?.focus({ preventScroll: true }), [page])

  // What the platform says of one answer is said at its question.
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
    // One answer may call for another: that one says why.
    if (again && open !== 'check') setTried(open)
    toAt(again ? open : pages.slice(at + 1).find((next) => next !== answered), again && open !== 'check')
  }
  const send = async () => {
    // A second tap is the same answer.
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
