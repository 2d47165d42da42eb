/**
 * Form wizard with one field per page and a final review page. It skips pages that are prefilled. A form with at most one required field
 * uses a single page.
 */
import { type ReactNode, useEffect, useRef, useState } from 'react'
import { useLocation, useSearch } from 'wouter'
import { validateAnswer, type Answers, getVisibleFields as askedIn, pickVisibleAnswers, isEmpty, isDerivedField } from '#procedures'
import { formatCaseAnswer, formOf, type Guide } from '../../../shared/core/cases/caseAnswers.ts'
import type { Problem } from '../../../shared/client.ts'
import { revealPendingUpload } from '../../../shared/form/pendingUpload.ts'
import type { RenderedField } from '../../../shared/form/procedureField.ts'
import { useLocalize, useT } from '../../../shared/i18n.ts'
import { useLargeText } from '../../../shared/appearance.ts'
import { AreaSearch, type SelectedArea, useAreaName } from '../../party-life/floating/AreaSearch.tsx'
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
  /** The fields, and `place`, that the form has filled in. Their pages are skipped if valid, and the review page links to them. */
  prefilled?: readonly string[]
  /** The subject, shown on the first page and the review page. */
  lead?: string | undefined
  /** Wraps the error message, to show an edit conflict in its place. */
  renderError?: (message: ReactNode) => ReactNode
  /** Rendered at the top of the starting page. */
  children?: ReactNode
}

/** Returns true for a township or village code (GB/T 10114). A county is too broad to identify a counter. */
const isTownshipOrVillage = (place: SelectedArea | undefined): boolean => place !== undefined && place.code.slice(6, 9) !== '000'

const isPlainText = ({ type, long, designed }: RenderedField): boolean => type === 'text' && !long && !designed

/** Maps each field to its page, which is named after its first field. Adjacent texts that are asked for the same reason share a page. */
function assignPages(questions: readonly (readonly [string, RenderedField])[]): Map<string, string> {
  const pageOfField = new Map<string, string>()
  for (const [index, [key, field]] of questions.entries()) {
    const [previousKey = '', previous] = questions[index - 1] ?? []
    const sharesPage = previous?.why !== undefined && previous.why.zh === field.why?.zh && [previous, field].every(isPlainText)
    pageOfField.set(key, sharesPage ? (pageOfField.get(previousKey) ?? key) : key)
  }
  return pageOfField
}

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
  prefilled = [],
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
  const pageOfField = assignPages(questions)
  const pageOf = (key: string): string => pageOfField.get(key) ?? key
  const keys = [...(place === undefined ? [] : ['place']), ...pageOfField.keys(), 'check']
  const pages = isShort ? [''] : [...new Set(keys.map(pageOf))]
  const faults = new Map(questions.map(([key, field]) => [key, validateAnswer(key, field, answers, { today: today() })]))
  const isValid = (key: string): boolean =>
    key === 'place' && place !== undefined ? isTownshipOrVillage(place.chosen) : faults.get(key) === undefined
  const firstInvalid = keys.find((key) => !isValid(key)) ?? 'check'
  // Decided once, so that a page does not vanish while the user corrects it.
  const [skippedKeys] = useState(() => prefilled.filter(isValid))
  const isSkipped = (one: string): boolean => !isShort && keys.every((key) => pageOf(key) !== one || skippedKeys.includes(key))
  const startIndex = pages.findIndex((one) => !isSkipped(one))
  const requested = pages.indexOf(pageOf(new URLSearchParams(search).get('q') ?? begin ?? ''))
  const wanted = requested === -1 ? startIndex : requested
  // Never go past the first invalid field, even if the URL asks for a later page.
  const pageIndex = isShort ? 0 : Math.min(wanted, pages.indexOf(pageOf(firstInvalid)))
  const page = pages[pageIndex]
  const isStart = pageIndex <= startIndex
  const steps = pages.filter((one) => !isSkipped(one) || one === page)
  const step = steps.indexOf(page ?? '') + 1
  const [tried, setTried] = useState('')
  const [editedProblem, setEditedProblem] = useState<Problem | null>(null)
  const sent = useRef(false)
  const top = useRef<HTMLParagraphElement>(null)
  const pageFields = isShort ? questions : questions.filter(([key]) => pageOf(key) === page)
  const placeName = useAreaName(place?.chosen)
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
    if (errorPage !== undefined && pages.includes(pageOf(errorPage))) goToPage(errorPage)
    // oxlint-disable-next-line react-hooks/exhaustive-deps -- once for each refusal
  }, [problem])

  const goNext = () => {
    if (revealPendingUpload(document.body)) return
    if (isShort ? firstInvalid !== 'check' : page === pageOf(firstInvalid)) return setTried(firstInvalid)
    if (isShort) return void send()
    const again = new URLSearchParams(search).has('again')
    // A changed value can make another field required. Show that field's error.
    if (again && firstInvalid !== 'check') setTried(firstInvalid)
    goToPage(again ? firstInvalid : pages.slice(pageIndex + 1).find((next) => !isSkipped(next)), again && firstInvalid !== 'check')
  }
  const send = async () => {
    // Ignore a double tap.
    if (sent.current) return
    sent.current = true
    await onSend(pickVisibleAnswers(form, answers))
    sent.current = false
  }
  const spoken = pageFields.flatMap(([, { words, why }]) => [localize(words), why === undefined ? '' : localize(why)])
  const aloud = [...new Set(spoken)].join('\n')
  const groupReason = !isShort && pageFields.length > 1 ? pageFields[0]?.[1].why : undefined
  const inputs = pageFields.map(([key, field]) => {
    const fault = tried === key ? faults.get(key) : undefined
    return (
      <ProcedureField
        key={key}
        code={guide.code}
        name={key}
        field={field}
        area={place?.chosen?.code}
        value={answers[key]}
        error={fault && localize(fault)}
        isGrouped={groupReason !== undefined}
        onChange={(value) => {
          beforeEdit()
          onChange({ ...answers, [key]: value })
        }}
        onEnter={goNext}
      />
    )
  })
  /** Lists answers, each with a button that opens its page. */
  function renderAnswers(shownKeys: readonly string[]): ReactNode {
    const rows = shownKeys.flatMap((key) => {
      const field = form[key]
      const edit = () => goToPage(key, page === 'check')
      // Offline, only the code of a prefilled area may be known.
      if (key === 'place' && place !== undefined)
        return [[t(guide.own === null ? 'mobile.services.where' : 'mobile.services.home'), placeName || place.chosen?.code, edit] as const]
      if (field === undefined) return []
      const answer = isEmpty(answers[key]) ? '—' : formatCaseAnswer(field, answers[key], localize)
      return [[localize(field.short ?? field.words), answer, edit] as const]
    })
    return <Facts rows={rows} />
  }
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
      {lead !== undefined && (isStart || page === 'check') && <p className="lead">{lead}</p>}
      {(isStart || page === begin) && <PurposeNotice procedure={guide.code} fields={Object.values(form)} />}
      {(isStart || page === begin) && children}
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
      {groupReason === undefined ? (
        inputs
      ) : (
        <section className="card question">
          {inputs}
          <p className="note">{t('mobile.services.why', { why: localize(groupReason) })}</p>
        </section>
      )}
      {isLargeText && aloud !== '' && <ReadAloud text={aloud} />}
      {page === 'check' && questions.length > 0 && (
        <section className="card" aria-labelledby="check">
          <h2 id="check">{t('mobile.services.check')}</h2>
          {renderAnswers(keys)}
        </section>
      )}
      {/* An applicant who acts for another person must notice at once that the form has assumed their own name and home. */}
      {page !== 'check' && pageIndex === startIndex && startIndex > 0 && (
        <section className="card">{renderAnswers(keys.slice(0, keys.indexOf(page ?? '')))}</section>
      )}
    </Page>
  )
}
