/**
 * The units, comments and versions tabs of the scheme page.
 *
 * The API calls a saved version of a scheme an `edition`. `hasSpoken` is true if the unit replied in the latest consultation.
 */
import { Checkbox, Input } from 'antd'
import { answerSchemeComment, getSchemeEdition } from '#contract/appraisal/schemes'
import { SchemeCommentItem } from '../../../../shared/appraisal/assessments/assessed/Comments.tsx'
import { call } from '../../../../shared/client.ts'
import { formatDateTime } from '../../../../shared/dates.ts'
import { placeName } from '../../../../shared/directory/areas/placeName.ts'
import { useLanguage, useT } from '../../../../shared/i18n.ts'
import { useAction, useAsyncAction } from '../../../../shared/query.ts'
import { Empty } from '../../../../shared/states.tsx'
import { type Draft, useDraft } from '../../../../shared/form/draft.ts'
import { Field } from '../../../ui/field/Field.tsx'
import { FormError } from '../../../ui/field/FormError.tsx'
import type { SelectedAssessment } from '../WithAssessment.tsx'
import type { SchemeInput, SchemeDetail } from './edit.ts'
import { Form } from '../../../ui/field/Form.tsx'

interface Props {
  detail: SchemeDetail
  params: SelectedAssessment['params']
}

export function UnitsTab({ detail: { units }, draft, isLocked }: { detail: SchemeDetail; draft: Draft<SchemeInput>; isLocked: boolean }) {
  const t = useT()
  const { title, unitIds } = draft.value
  return (
    <section className="card scheme-narrow">
      <Field label={t('schemes.units.title')}>
        <Input disabled={isLocked} maxLength={60} value={title} onChange={({ target }) => draft.change({ title: target.value })} />
      </Field>
      <p className="quiet">{t('schemes.units.hint', { count: unitIds.length })}</p>
      <Checkbox
        disabled={isLocked}
        checked={unitIds.length === units.length}
        indeterminate={unitIds.length > 0 && unitIds.length < units.length}
        onChange={({ target }) => draft.change({ unitIds: target.checked ? units.map(({ id }) => id) : [] })}
      >
        {t('schemes.units.all')}
      </Checkbox>
      <fieldset aria-label={t('schemes.parts.units')}>
        {units.map(({ id, name }) => (
          <Checkbox
            key={id}
            disabled={isLocked}
            checked={unitIds.includes(id)}
            onChange={({ target }) => draft.change({ unitIds: target.checked ? [...unitIds, id] : unitIds.filter((each) => each !== id) })}
          >
            {placeName(name)}
          </Checkbox>
        ))}
      </fieldset>
    </section>
  )
}

function CommentReplyForm({ params, commentId }: Pick<Props, 'params'> & { commentId: string }) {
  const t = useT()
  const draft = useDraft(`schemeComment.${commentId}`, { answer: '' })
  const answering = useAction(answerSchemeComment)
  const label = t('schemes.comments.how')
  return (
    <Form
      layout="inline"
      draft={draft}
      fields={{ answer: { type: 'text', label, example: label, longest: 500, wide: true } }}
      ready={draft.value.answer.trim() !== ''}
      action={answering}
      submitLabel={t('schemes.comments.answer')}
      onSend={({ answer }) => answering.run({ params, body: { commentId, answer } })}
    />
  )
}

export function CommentsTab({ detail: { comments, commentsUntil, units, assessment }, params }: Props) {
  const t = useT()
  if (commentsUntil === null) return <Empty text={t('schemes.comments.notYet')} />
  const unitsWithoutReply = units.filter(({ isChosen, hasSpoken }) => isChosen && !hasSpoken).map(({ name }) => name)
  const unitsWithoutObjection = comments.filter(({ text }) => text === null).map(({ unitName }) => unitName)
  return (
    <section className="card lined scheme-narrow">
      {comments
        .filter(({ text }) => text !== null)
        .map((each) => (
          <SchemeCommentItem key={each.id} comment={each}>
            <CommentReplyForm params={params} commentId={each.id} />
          </SchemeCommentItem>
        ))}
      {unitsWithoutObjection.length > 0 && (
        <p className="quiet">{t('schemes.comments.unitsWithoutObjection', { names: [...new Set(unitsWithoutObjection)].join(' · ') })}</p>
      )}
      {unitsWithoutReply.length > 0 && (
        <p className="quiet">
          {t(assessment.state === 'CONSULTING' ? 'schemes.comments.silent' : 'schemes.comments.stayedSilent', {
            names: unitsWithoutReply.join(' · '),
          })}
        </p>
      )}
    </section>
  )
}

/** @param onOpen loads an earlier version into the editor; undefined once the scheme is locked */
export function EditionsTab({
  detail: { editions, edition },
  params,
  onOpen,
}: Props & { onOpen: ((earlierVersion: Pick<SchemeInput, 'title' | 'scheme'>) => void) | undefined }) {
  const [t, language] = [useT(), useLanguage()]
  const { run, problem } = useAsyncAction((number: number) => call(getSchemeEdition, { params, query: { number } }))
  return (
    <section className="card lined scheme-narrow">
      <FormError problem={problem} />
      {editions.map(({ number, byName, at, changes, isPublished }) => (
        <div key={number}>
          <div className="apart">
            <p>
              <b>{t('schemes.editions.number', { number })}</b>{' '}
              {isPublished && <span className="tag">{t('schemes.editions.published')}</span>}{' '}
              <span className="quiet">
                {byName} · {formatDateTime(at, language)}
              </span>
            </p>
            {onOpen !== undefined && number !== edition && (
              <button type="button" className="text" onClick={() => void run(number).then(onOpen, () => {})}>
                {t('schemes.editions.open', { number })}
              </button>
            )}
          </div>
          <ul className="points">
            {changes.map((change) => (
              <li key={change.en}>{t(change)}</li>
            ))}
          </ul>
        </div>
      ))}
    </section>
  )
}
