/** Form wizard with one field per page and a final review page. A form with at most one required field uses a single page. */
import { type ReactNode, useEffect, useRef, useState } from 'react'
import { useLocation, useSearch } from 'wouter'
import { validateAnswer, type Answers, getVisibleFields as askedIn, pickVisibleAnswers, isEmpty, isDerivedField } from '#procedures'
import { formatCaseAnswer, formOf, type Guide } from '../../../shared/core/cases/caseAnswers.ts'
import type { Problem } from '../../../shared/client.ts'
import { revealPendingUpload } from '../../../shared/form/pendingUpload.ts'
import { useLocalize, useT } from '../../../shared/i18n.ts'
import { useLargeText } from '../../../shared/appearance.ts'
import { AreaSearch, type SelectedArea } from '../../party-life/floating/AreaSearch.tsx'
import '../../party-life/floating/floating.css'
import { Facts } from '../../ui/Facts.tsx'
import { today } from '../../ui/days.ts'
import { Page } from '../../ui/Page.tsx'
import { ReadAloud } from '../../ui/ReadAloud.tsx'
import { ErrorMessage } from '../../ui/ErrorMessage.tsx'
import { PurposeNotice } from '../../../shared/portal/privacy/notice/PurposeNotice.tsx'
import { ProcedureField } from './ProcedureField.tsx'

interface FormWizardProps {
  guide: Guide
  form: string | null
  back: string
  answers: Answers
  onChange: (answers: Answers) => void
  place?: { chosen: SelectedArea | undefined; choose: (place: SelectedArea | undefined) => void }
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
  /** Wraps the error message, to show an edit conflict in its place. */
  renderError?: (message: ReactNode) => ReactNode
  /** Rendered at the top of the starting page. */
  children?: ReactNode
}

/** Returns true for a township or village code (GB/T 10114). A county is too broad to identify a counter. */
const isTownshipOrVillage = (place: SelectedArea | undefined): boolean => place !== undefined && place.code.slice(6, 9) !== '000'

export function FormWizard({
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
  renderError = (message) => message,
  children,
}: FormWizardProps) {
  const t = useT()
  const localize = useLocalize()
  const isLargeText = useLargeText()
  const [, navigate] = useLocation()
  const search = useSearch()
  const form = Object.fromEntries(Object.entries(formOf(guide, name)).filter(([, { atCounter }]) => atCounter !== true))
  const questions = askedIn(form, answers)
  // With one required field, show it together with the optional fields and skip the review page.
  const needed = Object.values(form).filter((field) => field.optional !== true && !isDerivedField(field))
  const isShort = place === undefined && questions.length > 0 && needed.length < 2
  const pages = isShort ? [''] : [...(place === undefined ? [] : ['place']), ...questions.map(([key]) => key), 'check']
  const faults = questions.map(([key, field]) => [key, validateAnswer(key, field, answers, { today: today() })] as const)
  const firstInvalid =
    place !== undefined && !isTownshipOrVillage(place.chosen) ? 'place' : (faults.find(([, fault]) => fault !== undefined)?.[0] ?? 'check')
  // Never go past the first invalid field, even if the URL asks for a later page.
  const wanted = pages.indexOf(new URLSearchParams(search).get('q') ?? begin ?? '')
  const pageIndex = isShort ? 0 : Math.min(Math.max(0, wanted), pages.indexOf(firstInvalid))
  const page = pages[pageIndex]
  const steps = pages.filter((one) => one !== answered || one === page)
  const step = steps.indexOf(page ?? '') + 1
  const [tried, setTried] = useState('')
  const [editedProblem, setEditedProblem] = useState<Problem | null>(null)
  const sent = useRef(false)
  const top = useRef<HTMLParagraphElement>(null)
  const pageFields = isShort ? questions : questions.filter(([key]) => key === page)
  /** @param again true when editing from the review page, so that "next" returns there */
  const goToPage = (next: string | undefined, again = false, replace = false) => {
    const searchParams = new URLSearchParams(search)
    searchParams.set('q', next ?? '')
    if (again) searchParams.set('again', '')
    else searchParams.delete('again')
    navigate(`?${searchParams.toString()}`, { replace })
  }
  const beforeEdit = () => {
    setEditedProblem(problem)
    // This page is shown only because its answer is invalid. Put it in the URL, or the first valid keystroke would leave it.
    if (!isShort && wanted > pageIndex) goToPage(page, false, true)
  }
  useEffect(() => top.current?.focus({ preventScroll: true }), [page])
  // Photos above the question can push its error off the screen.
  useEffect(() => {
    if (tried !== '') document.querySelector('.question [role="alert"]')?.scrollIntoView({ block: 'center' })
  }, [tried])

  // Go to the field that the server rejected.
  useEffect(() => {
    const [, part, key] = problem?.fields[0]?.path.split('.') ?? []
    const errorPage = part === 'areaCode' ? 'place' : key
    if (errorPage !== undefined && pages.includes(errorPage)) goToPage(errorPage)
    // oxlint-disable-next-line react-hooks/exhaustive-deps -- once for each refusal
  }, [problem])

  const goNext = () => {
    if (revealPendingUpload(document.body)) return
    if (isShort ? firstInvalid !== 'check' : page === firstInvalid) return setTried(firstInvalid)
    if (isShort) return void send()
    const again = new URLSearchParams(search).has('again')
    // A changed value can make another field required. Show that field's error.
    if (again && firstInvalid !== 'check') setTried(firstInvalid)
    goToPage(again ? firstInvalid : pages.slice(pageIndex + 1).find((next) => next !== answered), again && firstInvalid !== 'check')
  }
  const send = async () => {
    // Ignore a double tap.
    if (sent.current) return
    sent.current = true
    await onSend(pickVisibleAnswers(form, answers))
    sent.current = false
  }
  const aloud = pageFields.flatMap(([, { words, why }]) => [localize(words), why === undefined ? '' : localize(why)]).join('\n')
  return (
    <Page
      title={localize(guide.words)}
      back={back}
      foot={
        <button type="button" className="button wide" disabled={busy} onClick={page === 'check' ? () => void send() : goNext}>
          {page === 'check' || isShort ? act : t('mobile.services.next')}
        </button>
      }
    >
      <p className="quiet" ref={top} tabIndex={-1}>
        {pages.length > 1 && t('mobile.services.at', { at: step, total: steps.length })}
        {pages.length > 1 && <progress className="form-progress" value={step} max={steps.length} aria-hidden="true" />}
      </p>
      {lead !== undefined && (pageIndex === 0 || page === 'check') && <p className="lead">{lead}</p>}
      {(pageIndex === 0 || page === begin) && <PurposeNotice procedure={guide.code} fields={Object.values(form)} />}
      {(pageIndex === 0 || page === begin) && children}
      {renderError(<ErrorMessage problem={problem === editedProblem ? null : problem} />)}
      {page === 'place' && place !== undefined && (
        <section className="card">
          <AreaSearch
            label={t(guide.own === null ? 'mobile.services.where' : 'mobile.services.place')}
            hint={t('mobile.services.placeHint')}
            place={place.chosen}
            error={tried === page ? t('mobile.services.placeMissing') : undefined}
            onChange={(chosen) => {
              beforeEdit()
              place.choose(chosen)
            }}
          />
          {place.chosen !== undefined && !isTownshipOrVillage(place.chosen) && (
            <p className="note bad" role="alert">
              {t('mobile.services.placeMissing')}
            </p>
          )}
        </section>
      )}
      {pageFields.map(([key, field]) => {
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
            onChange={(value) => {
              beforeEdit()
              onChange({ ...answers, [key]: value })
            }}
            onEnter={goNext}
          />
        )
      })}
      {isLargeText && aloud !== '' && <ReadAloud text={aloud} />}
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
                      () => goToPage('place', true),
                    ],
                  ] as const)),
              ...questions.map(
                ([key, field]) =>
                  [
                    localize(field.short ?? field.words),
                    isEmpty(answers[key]) ? '—' : formatCaseAnswer(field, answers[key], localize),
                    () => goToPage(key, true),
                  ] as const,
              ),
            ]}
          />
        </section>
      )}
    </Page>
  )
}
