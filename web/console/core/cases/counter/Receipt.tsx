/**
 * The receipt, and the form that completes an instant case. The browser prints the receipt, because only this computer knows the receipt
 * code.
 */
import { Button } from 'antd'
import { useEffect, useState } from 'react'
import { getCase, numberInParts } from '#contract/core/cases'
import type { Answers } from '#procedures'
import { CodePicture } from '../../../../shared/CodePicture.tsx'
import { showDay } from '../../../../shared/dates.ts'
import { useLanguage, useLocalize, useT } from '../../../../shared/i18n.ts'
import { platformOrigin } from '../../../../shared/origin.ts'
import { useOperation, useAsyncAction } from '../../../../shared/query.ts'
import { useFirst } from '../../../ui/field/first.ts'
import { Facts } from '../../../ui/list/Facts.tsx'
import type { Kit } from './kit.ts'
import { Questions } from './Questions.tsx'
import type { Taken } from './slips.ts'
import { dayHere, type Desk } from './useDesk.ts'

interface ReceiptProps {
  desk: Desk
  kit: Kit
  taken: Taken
  onCase: (caseId: string) => void
}

export function Receipt({ desk, kit: { office, places, offered }, taken, onCase }: ReceiptProps) {
  const t = useT()
  const localize = useLocalize()
  const language = useLanguage()
  const { caseId, secret, stands, told } = taken
  const enabled = desk.reached && stands !== 'waiting'
  const request = useOperation(getCase, { params: { organisationId: office.id, caseId } }, { enabled, staleTime: 0 })
  const whole = enabled ? request.data : undefined
  const number = taken.number ?? whole?.number
  const { spot } = offered.find(({ code }) => code === taken.code) ?? {}
  const isOpen = whole?.steps.some(({ step }) => step === spot?.step) ?? true
  const mayEnd =
    spot !== undefined && (taken.ended !== true || stands === 'refused') && isOpen && places.some(({ code }) => code === taken.areaCode)
  const [answers, setAnswers] = useState<Answers>({})
  const ending = useAsyncAction((said: Answers) => desk.end(taken, spot?.step ?? '', said))
  const print = useFirst<HTMLButtonElement>(mayEnd)
  // Print only the receipt.
  useEffect(() => {
    document.documentElement.dataset['print'] = 'receipt'
    return () => void delete document.documentElement.dataset['print']
  }, [])
  return (
    <>
      <section className="counter-receipt" aria-label={t('console.cases.receipt')}>
        <header>
          <p>{office.name}</p>
          <h2>{t('console.cases.receipt')}</h2>
        </header>
        <Facts
          facts={[
            [t('console.cases.what'), localize(taken.words)],
            taken.name !== '' && [t('console.cases.name'), taken.name],
            [t('console.cases.number'), number === undefined ? t('counter.noNumber') : <b key="number">{numberInParts(number)}</b>],
            [t('console.cases.secret'), <b key="secret">{secret.replace(/^(.{4})(.{3})/, '$1-$2-')}</b>],
            [t('counter.receivedOn'), showDay(dayHere(Date.parse(taken.at)), language)],
            ...taken.lines,
            taken.promised !== null &&
              taken.ended !== true &&
              !whole?.end && [t('console.cases.promised'), t('counter.within', { time: localize(taken.promised) })],
            [
              t('console.cases.state'),
              whole ? localize(whole.stateWords) : t(taken.ended && stands !== 'refused' ? 'counter.ended' : 'counter.received'),
            ],
            office.phone !== '' && [t('counter.phone'), office.phone],
          ]}
        />
        {number !== undefined && <CodePicture text={`${platformOrigin()}/follow#${number}.${secret}`} label={t('console.cases.code')} />}
        <p className="quiet">
          {t('console.cases.takeHome', { address: `${new URL(platformOrigin()).host}/follow` })}{' '}
          {stands === 'waiting' && t('counter.later')}
        </p>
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
        {whole !== undefined && whole.alike.length > 0 && (
          <p className="late">{t('console.cases.alike', { numbers: whole.alike.map(numberInParts).join('、') })}</p>
        )}
        <div className="buttons">
          <Button ref={mayEnd ? undefined : print} type={mayEnd ? 'default' : 'primary'} onClick={() => window.print()}>
            {t('console.cases.print')} <kbd aria-hidden>{mayEnd ? 'Ctrl P' : 'Enter'}</kbd>
          </Button>
          {whole !== undefined && <Button onClick={() => onCase(whole.id)}>{t('counter.toCase')}</Button>}
        </div>
        {mayEnd && (
          <Questions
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
