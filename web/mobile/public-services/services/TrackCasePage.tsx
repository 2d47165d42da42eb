/**
 * Case tracking (查办件) by case number and receipt code, without an account. A link carries the code after `#`, so that it is never sent
 * as part of a URL.
 */
import { lazy, Suspense, useState } from 'react'
import { useLocation, useSearch } from 'wouter'
import { getFollowedPaper } from '#contract/core/caseDocuments'
import { followCase, takeFollowedStep } from '#contract/core/cases'
import { useGuide } from '../../../shared/core/cases/useGuide.ts'
import { callForFile } from '../../../shared/client.ts'
import { useLocalize, useT } from '../../../shared/i18n.ts'
import { useAction, useOperation } from '../../../shared/query.ts'
import { Field } from '../../ui/Field.tsx'
import { Page } from '../../ui/Page.tsx'
import { ErrorMessage } from '../../ui/ErrorMessage.tsx'
import { CaseStatusView } from './CaseStatusView.tsx'
import { StepForm } from './StepForm.tsx'
import { SearchForm } from '../../../shared/form/SearchForm.tsx'

// The chunk may fail to load offline. Rating needs a connection anyway, so render nothing.
const ReceiptRating = lazy(() =>
  import('../ratings/Rate.tsx').then(
    ({ ReceiptRating: section }) => ({ default: section }),
    () => ({ default: () => <></> }),
  ),
)

interface ReceiptCredentials {
  number: string
  secret: string
}

/** Parses a URL fragment such as `#53253026120123456.K7P29QXM4T`. */
function readCredentialsFromUrl(): ReceiptCredentials | undefined {
  const [, number, secret] = /^#(\d{17})\.([2-9A-Z]{10})$/.exec(window.location.hash) ?? []
  return number === undefined || secret === undefined ? undefined : { number, secret }
}

export function TrackCasePage() {
  const t = useT()
  const localize = useLocalize()
  const [credentials, setCredentials] = useState(readCredentialsFromUrl)
  const [typed, setTyped] = useState<ReceiptCredentials>({ number: '', secret: '' })
  const [, navigate] = useLocation()
  const search = new URLSearchParams(useSearch())
  const [step, part] = [search.get('step'), search.get('part')]
  const taking = useAction(takeFollowedStep)
  // The receipt code of a life-event bundle also opens each of its parts.
  const [number, secret] = [part ?? credentials?.number ?? '', credentials?.secret ?? '']
  const pagePath = part === null ? '/follow' : `/follow?part=${part}`
  const request = useOperation(followCase, { params: { number }, secret }, { enabled: credentials !== undefined })
  const caseData = request.data
  const guide = useGuide(caseData)
  const isComplete = typed.number !== '' && typed.secret !== ''
  function lookUp() {
    setCredentials({ number: typed.number.replaceAll(/\D/g, ''), secret: typed.secret.replaceAll(/[\s-]/g, '').toUpperCase() })
  }
  if (caseData !== undefined && guide !== undefined && caseData.steps.some((one) => one.step === step)) {
    return (
      <StepForm
        whole={caseData}
        guide={guide}
        step={step ?? ''}
        back={pagePath}
        busy={taking.busy}
        problem={taking.problem}
        take={(entryId, body) => taking.run({ params: { number, entryId }, body, secret })}
        onDone={() => navigate(pagePath, { replace: true })}
      />
    )
  }
  return (
    <Page title={caseData === undefined ? t('mobile.services.follow') : localize(caseData.words)} back={part === null ? '/' : '/follow'}>
      {caseData === undefined ? (
        <SearchForm className="card" ready={isComplete} onSend={lookUp}>
          <Field label={t('mobile.services.caseNumber')} hint={t('mobile.services.onReceipt')}>
            {(attributes) => (
              <input
                {...attributes}
                inputMode="numeric"
                autoComplete="off"
                maxLength={24}
                value={typed.number}
                onChange={({ target }) => setTyped({ ...typed, number: target.value })}
              />
            )}
          </Field>
          <Field label={t('mobile.services.secret')}>
            {(attributes) => (
              <input
                {...attributes}
                autoComplete="off"
                autoCapitalize="characters"
                maxLength={16}
                value={typed.secret}
                onChange={({ target }) => setTyped({ ...typed, secret: target.value })}
              />
            )}
          </Field>
          <ErrorMessage problem={request.error} />
          <button type="submit" className="button wide" disabled={!isComplete}>
            {t('mobile.services.look')}
          </button>
        </SearchForm>
      ) : (
        <CaseStatusView
          whole={caseData}
          guide={guide}
          secret={secret}
          stepAt={(next) => `${pagePath}${part === null ? '?' : '&'}step=${next}`}
          partAt={(one) => `/follow?part=${one.number}`}
          paper={(entryId) => callForFile(getFollowedPaper, { params: { number, entryId }, secret })}
        />
      )}
      <Suspense>{caseData?.end && <ReceiptRating number={number} secret={secret} />}</Suspense>
    </Page>
  )
}
