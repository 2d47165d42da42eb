/** Form with which an organisation opens a new case. */
import { Suspense, useState } from 'react'
import { Redirect } from 'wouter'
import { getAgency } from '#contract/directory/agencies'
import { openCase, openMyCase } from '#contract/core/cases'
import { getProcedure } from '#contract/core/procedures'
import { getShown } from '#contract/core/publicCases'
import { type Answers, isChosen } from '#procedures'
import {
  type CaseDetail,
  formOf,
  guideForOwnCase,
  type Guide,
  prefillFromPublished,
  prefillSimilarCase,
} from '../../../shared/core/cases/caseAnswers.ts'
import { newId } from '../../../shared/device.ts'
import { ElectionRequest } from '../../../shared/membership/elections/lazy.ts'
import { useT } from '../../../shared/i18n.ts'
import { useAction, useOperation } from '../../../shared/query.ts'
import { Field } from '../../ui/field/Field.tsx'
import { editorPath } from '../../media/news/paths.ts'
import { AreaField } from '../../party-life/floating/AreaField.tsx'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'
import { useToast } from '../../ui/toast.tsx'
import { newIdFor } from '../../../shared/form/draft.ts'
import { PurposeNotice } from '../../../shared/portal/privacy/notice/PurposeNotice.tsx'
import { CaseForm } from './CaseForm.tsx'
import './translations.ts'

interface NewCaseFormProps {
  organisationId: string
  procedure: string
  /** Id of the published case that the new case refers to, if the user came from one. */
  about?: string | undefined
  /** Prefilled texts by question key. A member is written as the id, a space and the name. */
  texts?: readonly (readonly [key: string, text: string])[]
  /** Prefilled answers. */
  known?: Answers
  /** An earlier case to copy the answers from. */
  like?: CaseDetail
  /** `caseId` is undefined if the case belongs to the user personally and not to the organisation. */
  onOpened: (caseId: string | undefined) => void
  onClose?: () => void
}

export function NewCaseForm({ procedure, about, like, known, texts = [], ...rest }: NewCaseFormProps) {
  const request = useOperation(getProcedure, { params: { code: procedure }, query: {} })
  const publishedCase = useOperation(getShown, { params: { caseId: about ?? '' } }, { enabled: about !== undefined })
  if (about !== undefined && publishedCase.isPending) return null
  if (procedure === 'article') return <Redirect to={editorPath(newId(), like?.id)} replace />
  // Publishing a collection opens its request.
  if (procedure === 'info-request') return <Redirect to="/forms?new=yes" replace />
  if (procedure === 'election')
    return (
      <Suspense>
        <ElectionRequest organisationId={rest.organisationId} onOpened={rest.onOpened} />
      </Suspense>
    )
  const from =
    like?.id ??
    about ??
    (known === undefined
      ? texts.join()
      : Object.values(known)
          .map((one) => (isChosen(one) ? one.entryId : ''))
          .join())
  const textsFor = (guide: Guide) =>
    Object.fromEntries(
      texts.flatMap(([key, text]) => parsePrefill(formOf(guide, guide.opens)[key]?.type, text).map((answer) => [key, answer])),
    )
  return (
    <QueryBoundary request={request}>
      {(guide) => (
        <LoadedForm
          key={from}
          guide={guide}
          from={from}
          known={
            like === undefined
              ? { ...textsFor(guide), ...prefillFromPublished(publishedCase.data, procedure), ...known }
              : prefillSimilarCase(guide, like)
          }
          {...rest}
        />
      )}
    </QueryBoundary>
  )
}

function parsePrefill(type: string | undefined, text: string): unknown[] {
  const [memberId, ...name] = text.split(' ')
  if (type === 'member') return [{ memberId, name: name.join(' ') }]
  return type === 'text' || type === 'one of' ? [text] : []
}

interface LoadedFormProps extends Omit<NewCaseFormProps, 'procedure' | 'about' | 'like' | 'texts'> {
  guide: Guide
  /** Identifies the source of the prefilled answers. Each source has its own draft. */
  from: string
  known: Answers
}

function LoadedForm({ organisationId, guide, from, known, onOpened, onClose }: LoadedFormProps) {
  const t = useT()
  const toast = useToast()
  const [organisationAction, personalAction] = [useAction(openCase), useAction(openMyCase)]
  // If only individuals can open this procedure, the case is personal even in the console, and the user gets the reply.
  const isOwn = guide.begins === null
  const { busy, problem } = isOwn ? personalAction : organisationAction
  const agency = useOperation(getAgency, { params: { agencyId: organisationId } }, { enabled: guide.of === 'place' }).data
  const needsArea = guide.of === 'place' && agency !== undefined && agency.level !== 'TOWNSHIP' && agency.level !== 'VILLAGE'
  const [area, setArea] = useState<{ code: string; name: string } | null>(null)
  const [caseId] = useState(() => newIdFor(`case.${guide.code}.${organisationId}.${from}`))
  async function open(answers: Answers, clear: () => void) {
    const body = { procedure: guide.code, version: guide.version, answers, ...(area === null ? {} : { areaCode: area.code }) }
    try {
      await (isOwn
        ? personalAction.run({ params: { caseId }, body })
        : organisationAction.run({ params: { organisationId, caseId }, body: { ...body, strictDates: true, strict: true } }))
    } catch {
      // The form shows the error next to its field.
      return
    }
    clear()
    if (isOwn) toast(t('console.cases.sentOwn'))
    onOpened(isOwn ? undefined : caseId)
  }
  return (
    <>
      <PurposeNotice procedure={guide.code} fields={Object.values(formOf(guide, guide.opens))} atCounter={!isOwn} />
      <CaseForm
        code={guide.code}
        before={known}
        form={formOf(isOwn ? guideForOwnCase(guide) : guide, guide.opens)}
        organisationId={organisationId}
        name={caseId}
        act={t('console.cases.send')}
        busy={busy}
        problem={problem}
        onSend={(answers, clear) => void open(answers, clear)}
        {...(onClose && { onClose })}
      >
        {needsArea && (
          <Field label={t('console.cases.where')} error={problem?.of('body.areaCode')} wide>
            <AreaField onlyHere code={area?.code ?? null} name={area?.name ?? ''} onArea={setArea} />
          </Field>
        )}
      </CaseForm>
    </>
  )
}
