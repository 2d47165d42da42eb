/**
 * The receipt, and the form that completes an instant case. The browser prints the receipt, because only this computer knows the receipt
 * code.
 */
import { Button } from 'antd'
import { useState } from 'react'
import { getCase, numberInParts } from '#contract/core/cases'
import { getTerms } from '#contract/public-services/standards'
import type { Answers } from '#procedures'
import { formatStandards, unconfirmedReceiptNotice } from '#procedures/services'
import { QrCodeImage } from '../../../../shared/QrCodeImage.tsx'
import { formatDate } from '../../../../shared/dates.ts'
import { useLanguage, useLocalize, useT } from '../../../../shared/i18n.ts'
import { usePrintArea } from '../../../../shared/print.ts'
import { platformOrigin } from '../../../../shared/origin.ts'
import { useOperation, useAsyncAction } from '../../../../shared/query.ts'
import { useAutoFocus } from '../../../ui/field/keyboard.ts'
import { useToday } from '../../../ui/field/today.ts'
import { DescriptionList } from '../../../ui/list/DescriptionList.tsx'
import type { CounterCatalogue } from './catalogue.ts'
import { CounterForm } from './CounterForm.tsx'
import type { TrackedSlip } from './slips.ts'
import { serverDayOf, type CounterState } from './useCounter.ts'

interface ReceiptProps {
  desk: CounterState
  kit: CounterCatalogue
  taken: TrackedSlip
  onCase: (caseId: string) => void
}

/** Returns the fee in the applicant's area on the day of the receipt. Offline it is unknown; a procedure without terms has none. */
function useReceiptTerms({ code, areaCode, at }: TrackedSlip, isOnline: boolean) {
  const hasTerms = /^(service\.|life\.|disability-subsidy$)/.test(code)
  const on = serverDayOf(Date.parse(at))
  // Without a day, the terms that the form has loaded are reused, so the fee is there before the clerk prints.
  const isToday = on === useToday()
  const { data } = useOperation(
    getTerms,
    { params: { code }, query: { area: areaCode || undefined, on: isToday ? undefined : on } },
    { enabled: hasTerms && isOnline },
  )
  const fee = hasTerms ? formatStandards(data?.standards ?? [], on).find(({ kind }) => kind === 'FEE') : undefined
  return { fee, isConfirmed: data?.isConfirmed }
}

export function Receipt({ desk, kit: { office, places, offered }, taken, onCase }: ReceiptProps) {
  const t = useT()
  const [areaRef, printArea] = usePrintArea()
  const localize = useLocalize()
  const language = useLanguage()
  const { caseId, secret, stands, told } = taken
  const enabled = desk.reached && stands !== 'waiting'
  const request = useOperation(getCase, { params: { organisationId: office.id, caseId } }, { enabled, staleTime: 0 })
  const caseDetail = enabled ? request.data : undefined
  const number = taken.number ?? caseDetail?.number
  const { spot, isConfirmed: wasConfirmed } = offered.find(({ code }) => code === taken.code) ?? {}
  const { fee, isConfirmed = wasConfirmed } = useReceiptTerms(taken, desk.reached)
  const isOpen = caseDetail?.steps.some(({ step }) => step === spot?.step) ?? true
  const mayEnd =
    spot !== undefined && (taken.ended !== true || stands === 'refused') && isOpen && places.some(({ code }) => code === taken.areaCode)
  const [answers, setAnswers] = useState<Answers>({})
  const ending = useAsyncAction((said: Answers) => desk.end(taken, spot?.step ?? '', said))
  const printButton = useAutoFocus<HTMLButtonElement>(mayEnd)
  return (
    <>
      <section ref={areaRef} className="counter-receipt" aria-label={t('console.cases.receipt')}>
        <header>
          <p>{office.name}</p>
          <h2>{t('console.cases.receipt')}</h2>
        </header>
        <DescriptionList
          facts={[
            [t('console.cases.what'), localize(taken.words)],
            taken.name !== '' && [t('console.cases.name'), taken.name],
            [t('console.cases.number'), number === undefined ? t('counter.noNumber') : <b key="number">{numberInParts(number)}</b>],
            [t('console.cases.secret'), <b key="secret">{secret.replace(/^(.{4})(.{3})/, '$1-$2-')}</b>],
            [t('counter.receivedOn'), formatDate(serverDayOf(Date.parse(taken.at)), language)],
            ...taken.lines,
            taken.promised !== null &&
              taken.ended !== true &&
              !caseDetail?.end && [t('console.cases.promised'), t('counter.within', { time: localize(taken.promised) })],
            fee !== undefined && [localize(fee.label), localize(fee.text)],
            [
              t('console.cases.state'),
              caseDetail ? localize(caseDetail.stateWords) : t(taken.ended && stands !== 'refused' ? 'counter.ended' : 'counter.received'),
            ],
            office.phone !== '' && [t('counter.phone'), office.phone],
          ]}
        />
        {number !== undefined && <QrCodeImage text={`${platformOrigin()}/follow#${number}.${secret}`} label={t('console.cases.code')} />}
        <p className="quiet">
          {t('console.cases.takeHome', { address: `${new URL(platformOrigin()).host}/follow` })}{' '}
          {stands === 'waiting' && t('counter.later')}
        </p>
        {isConfirmed === false && <p className="quiet">{localize(unconfirmedReceiptNotice)}</p>}
      </section>
      <div className="counter-beside">
        {told.map(({ act, receipt: { said, problem } }) => (
          <p key={act.id} className="note" role="status">
            {localize(said ?? problem?.title ?? taken.words)} {problem?.fields[0]?.message}{' '}
            <button type="button" className="text" onClick={() => void desk.putAway(caseId)}>
              {t('counter.understood')}
            </button>
          </p>
        ))}
        {caseDetail?.notice && <p>{localize(caseDetail.notice)}</p>}
        {caseDetail?.warnings?.map((warning) => (
          <p key={warning.zh} className="late">
            {localize(warning)}
          </p>
        ))}
        {caseDetail !== undefined && caseDetail.alike.length > 0 && (
          <p className="late">{t('console.cases.alike', { numbers: caseDetail.alike.map(numberInParts).join('、') })}</p>
        )}
        <div className="buttons">
          <Button ref={mayEnd ? undefined : printButton} type={mayEnd ? 'default' : 'primary'} onClick={printArea}>
            {t('console.cases.print')} <kbd aria-hidden>{mayEnd ? 'Ctrl P' : 'Enter'}</kbd>
          </Button>
          {caseDetail !== undefined && <Button onClick={() => onCase(caseDetail.id)}>{t('counter.toCase')}</Button>}
        </div>
        {mayEnd && (
          <CounterForm
            code={taken.code}
            form={spot.form}
            answers={answers}
            onChange={(part) => setAnswers({ ...answers, ...part })}
            act={localize(spot.words)}
            busy={ending.busy}
            problem={ending.problem}
            onSend={(said) => void ending.run(said).catch(() => {})}
          />
        )}
      </div>
    </>
  )
}
