/** Service rating (好差评), from an SMS link without sign-in or below the user's own case. Only the rating level is required. */
import { useState } from 'react'
import type { BodyOf, ReturnsOf } from '#contract/operation'
import {
  getMyRating,
  getRating,
  getReceiptRating,
  isBad,
  putMyRating,
  putRating,
  putReceiptRating,
  ratingLevels,
  ratingReasons,
} from '#contract/public-services/ratings'
import { listMySavings } from '#contract/public-services/savings'
import { call } from '../../../shared/client.ts'
import { formatDate } from '../../../shared/dates.ts'
import { useLanguage, useT } from '../../../shared/i18n.ts'
import { useLargeText } from '../../../shared/appearance.ts'
import { useOperation, useAsyncAction } from '../../../shared/query.ts'
import { arithmeticOf, confidenceOf, inYuan } from '../../../shared/public-services/ratings/translations.ts'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'
import { Chips } from '../../ui/Chips.tsx'
import { Choice } from '../../ui/Choice.tsx'
import { Page } from '../../ui/Page.tsx'
import { ReadAloud } from '../../ui/ReadAloud.tsx'
import { Form } from '../../ui/form/Form.tsx'
import { useFormValues } from '../../../shared/questions.ts'

type Rating = ReturnsOf<typeof getRating>
type RatingInput = BodyOf<typeof putRating>

export function RateByLink({ caseId }: { caseId: string }) {
  const t = useT()
  const tokenInput = { params: { caseId }, secret: window.location.hash.slice(1) }
  const request = useOperation(getRating, tokenInput, { enabled: tokenInput.secret !== '' })
  return (
    <Page title={t('ratings.title')} back="/">
      {tokenInput.secret === '' || (request.error !== null && [400, 404].includes(request.error.status)) ? (
        <p className="card">{t('ratings.gone')}</p>
      ) : (
        <QueryBoundary request={request}>
          {(rating) => <RatingStatus rating={rating} send={(body) => call(putRating, { ...tokenInput, body })} />}
        </QueryBoundary>
      )}
    </Page>
  )
}

/** Rating section below the user's closed case. Empty when offline. */
export function OwnCaseRating({ caseId }: { caseId: string }) {
  const t = useT()
  const [isWanted, setWanted] = useState(false)
  const params = { caseId }
  const rating = useOperation(getMyRating, { params }).data
  const isVisible = rating !== undefined && rating.state !== 'NONE' && rating.state !== 'OVER'
  return (
    <>
      {rating?.state === 'OPEN' && !isWanted ? (
        <button type="button" className="button outline wide" onClick={() => setWanted(true)}>
          {t('ratings.title')}
        </button>
      ) : (
        isVisible && <RatingStatus rating={rating} send={(body) => call(putMyRating, { params, body })} />
      )}
      <EstimatedSavings caseId={caseId} />
    </>
  )
}

/** Rating section below a case opened by its receipt. Empty unless the applicant came to a counter and gave no phone number. */
export function ReceiptRating({ number, secret }: { number: string; secret: string }) {
  const receipt = { params: { number }, secret }
  const rating = useOperation(getReceiptRating, receipt).data
  if (rating === undefined || rating.state === 'NONE' || rating.state === 'OVER') return null
  return <RatingStatus byReceipt rating={rating} send={(body) => call(putReceiptRating, { ...receipt, body })} />
}

interface RatingProps {
  byReceipt?: boolean
  rating: Rating
  send: (input: RatingInput) => Promise<unknown>
}

function RatingStatus({ rating, send, byReceipt = false }: RatingProps) {
  const t = useT()
  const language = useLanguage()
  const { state, order } = rating
  if (state === 'OPEN') return <RatingForm rating={rating} send={send} byReceipt={byReceipt} />
  return (
    <section className="card stands" role="status">
      <h2>{order === null ? t(`ratings.state.${state}`) : t('ratings.order.title', { stands: t(order.stateWords) })}</h2>
      {order === null && <p>{t(`ratings.next.${state}`)}</p>}
      {order?.due && <p>{t('ratings.order.with', { office: order.office, day: formatDate(order.due, language) })}</p>}
      {order?.answer && (
        <>
          <p className="prose">{order.answer}</p>
          <p className="note">{t('ratings.order.by', { office: order.office })}</p>
        </>
      )}
    </section>
  )
}

function RatingForm({ rating: { words, until, offices, canRing }, send, byReceipt }: RatingProps) {
  const t = useT()
  const isLargeText = useLargeText()
  const language = useLanguage()
  const [level, setLevel] = useState<RatingInput['level'] | ''>('')
  const [reasons, setReasons] = useState<RatingInput['reasons']>([])
  // No draft is stored: a rating names staff, and may be given on a borrowed phone.
  const more = useFormValues({ words: '', officeId: offices[0]?.id ?? '', mayRing: false })
  const sending = useAsyncAction(send)
  const bad = isBad(level)
  const question = t('ratings.asked', { what: t(words) })
  const voluntaryNote = t('ratings.free', { day: formatDate(until ?? '', language) })
  return (
    <Form
      className="card rating-more"
      fields={
        bad
          ? {
              words: { type: 'text', label: t('ratings.words'), hint: t('ratings.wordsRead'), lines: 3, longest: 500, dictated: true },
              officeId: offices.length > 1 && {
                type: 'one of',
                label: t('ratings.office'),
                options: offices.map(({ id }) => id),
                nameOf: (chosen) => offices.find(({ id }) => id === chosen)?.name ?? '',
              },
              mayRing: canRing && { type: 'yes/no', label: t('ratings.mayRing') },
            }
          : {}
      }
      answers={more}
      action={sending}
      note={
        <p className="note">
          {bad ? t(byReceipt ? 'ratings.receipt.bad' : more.value.mayRing ? 'ratings.known' : 'ratings.unknown') : voluntaryNote}
        </p>
      }
      submitLabel={level !== '' && t('ratings.send')}
      extra={
        isLargeText && <ReadAloud text={[question, ...ratingLevels.map((each) => t(ratingLevels.words[each])), voluntaryNote].join('\n')} />
      }
      onSend={() => level !== '' && sending.run({ level, reasons, ...(bad ? more.value : { words: '', mayRing: false }) })}
    >
      <div className="rating-levels">
        <Choice
          label={question}
          value={level}
          options={ratingLevels.map((value) => ({ value, name: t(ratingLevels.words[value]) }))}
          onChange={(next) => {
            // Clear the reasons when the rating changes between good and bad.
            if (isBad(next) !== bad) setReasons([])
            setLevel(next)
          }}
        />
      </div>
      {level !== '' && (
        <div className="field">
          <p aria-hidden>{t(bad ? 'ratings.whatBad' : 'ratings.whatGood')}</p>
          <Chips
            quiet
            label={t(bad ? 'ratings.whatBad' : 'ratings.whatGood')}
            chosen={reasons}
            options={ratingReasons.map((value) => ({ value, name: t(ratingReasons.words[value]) }))}
            onChange={setReasons}
          />
        </div>
      )}
    </Form>
  )
}

function EstimatedSavings({ caseId }: { caseId: string }) {
  const t = useT()
  const lines = useOperation(listMySavings, { params: { caseId } }).data?.items ?? []
  const fen = lines.reduce((sum, line) => sum + line.fen, 0)
  if (fen === 0) return null
  return (
    <details className="rating-saved">
      <summary>{t('ratings.saved.own', { amount: inYuan(fen) })}</summary>
      <div className="card">
        {lines.map((line) => (
          <p key={line.id}>
            {lines.length > 1 && `${t(line.words)}: `}
            {arithmeticOf(line)} = {inYuan(line.fen)}
          </p>
        ))}
        <p className="note">
          {t('ratings.saved.ownMeans', { confidence: [...new Set(lines.map(({ cost }) => confidenceOf(cost)))].join(' · ') })}
        </p>
      </div>
    </details>
  )
}
