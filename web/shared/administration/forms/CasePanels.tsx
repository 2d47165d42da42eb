/** Shows an approver what they decide on, on the case pages of the phone and the console. */
import type { ReactElement } from 'react'
import { designFieldTypes } from '#contract/administration/formDesign'
import { getReply, getRequestedForm } from '#contract/administration/forms'
import type { CasePanelProps } from '../../core/cases/casePanels.ts'
import { useT } from '../../i18n.ts'
import { useOperation } from '../../query.ts'
import { Failed, Loading } from '../../states.tsx'
import { ReplyAnswers } from './ReplyView.tsx'
import './translations.ts'

/** The reply behind a `form-approval` case. */
export function ApprovalPanel({ caseDetail: { id } }: CasePanelProps): ReactElement {
  const t = useT()
  const { data, error, refetch } = useOperation(getReply, { params: { replyId: id } }, { staleTime: 0 })
  if (data !== undefined)
    return (
      <>
        <div>
          <b>{data.title}</b>
          <p className="quiet">{t('officeForms.sentBy', { name: [data.organisationName, data.senderName].join(' ').trim() })}</p>
        </div>
        <ReplyAnswers design={data.design} answers={data.answers} replyId={id} />
      </>
    )
  if (error?.code === 'NOT_FOUND') return <p className="note">{t('officeForms.restricted')}</p>
  return error ? <Failed problem={error} retry={() => void refetch()} /> : <Loading />
}

/** Every field that an `info-request` case asks for, including those behind a condition. */
export function RequestedFormPanel({ organisationId, caseDetail }: CasePanelProps): ReactElement | null {
  const t = useT()
  const { data, error, refetch } = useOperation(getRequestedForm, { params: { organisationId, caseId: caseDetail.id } })
  if (!data?.form) return error && error.code !== 'NOT_FOUND' ? <Failed problem={error} retry={() => void refetch()} /> : null
  const { title, description, fields } = data.form.design
  const separator = t('shared.confirmers.and')
  return (
    <section className="card" aria-label={t('officeForms.requested')}>
      <b>{t('officeForms.requestedTitle', { title, version: data.form.version })}</b>
      {description !== '' && <p className="prose quiet">{description}</p>}
      <ol className="points">
        {fields.map(({ key, label, hint, type, required, prefill, showIf, options, columns }) => (
          <li key={key}>
            {label}{' '}
            <span className="quiet">
              {[
                t(designFieldTypes.words[type]),
                required && t('officeForms.required'),
                prefill && t('officeForms.prefilled'),
                showIf && t('officeForms.conditional'),
              ]
                .filter(Boolean)
                .join(separator)}
            </span>
            <p className="quiet">{hint}</p>
            <p className="quiet">{(type === 'TABLE' ? columns : options)?.map((each) => each.label).join(separator)}</p>
          </li>
        ))}
      </ol>
    </section>
  )
}
