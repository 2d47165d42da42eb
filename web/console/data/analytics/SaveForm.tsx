/** Saves an analysis with its audience and pins. */
import type { ReactElement } from 'react'
import { type Analysis, analysisAudiences, pinAnalysis, pinTargets, putAnalysis } from '#contract/data/analytics'
import type { Question } from '#contract/data/question'
import { call } from '../../../shared/client.ts'
import { useT } from '../../../shared/i18n.ts'
import { useAsyncAction } from '../../../shared/query.ts'
import { optionsFrom } from '../../../shared/questions.ts'
import { useDraft } from '../../../shared/form/draft.ts'
import { Form } from '../../ui/field/Form.tsx'
import { usePermission } from '../../ui/permissions.ts'

interface SaveFormProps {
  analysisId: string
  /** The analysis that is replaced, if any. */
  saved: Analysis | undefined
  title: string
  question: Question
  onSaved: (analysis: Analysis) => void
  onLeave: () => void
}

export function SaveForm({ analysisId, saved, title, question, onSaved, onLeave }: SaveFormProps): ReactElement {
  const t = useT()
  const mayPublish = usePermission()('share:data')
  const { audience = 'PRIVATE', pins = [] } = saved ?? {}
  const draft = useDraft(`analysis.${analysisId}`, {
    title: saved?.title ?? title.slice(0, 60),
    audience,
    DASHBOARD: pins.includes('DASHBOARD'),
    SCREEN: pins.includes('SCREEN'),
    version: saved?.version,
  })
  const saving = useAsyncAction(async (values: typeof draft.value) => {
    const params = { analysisId }
    const analysis = await call(putAnalysis, {
      params,
      body: { title: values.title, audience: values.audience, question, version: values.version },
    })
    for (const target of pinTargets) await call(pinAnalysis, { params, body: { target, isPinned: values[target] } })
    return analysis
  })
  const needsSharing = draft.value.SCREEN && draft.value.audience === 'PRIVATE'
  const isPublished = draft.value.audience === 'API' || draft.value.audience === 'PUBLIC'
  return (
    <Form
      label={t('analytics.save')}
      draft={draft}
      fields={{
        title: { type: 'text', label: t('analytics.title'), longest: 60, wide: true },
        audience: {
          type: 'one of',
          label: t('analytics.audience'),
          hint: t(isPublished ? 'analytics.publishedHint' : 'analytics.sharedHint'),
          wide: true,
          ...optionsFrom(analysisAudiences.slice(0, mayPublish ? undefined : 2).map((each) => [each, t(analysisAudiences.words[each])])),
        },
        DASHBOARD: { type: 'yes/no', label: t('analytics.pinTo', { target: t(pinTargets.words.DASHBOARD) }), wide: true },
        SCREEN: { type: 'yes/no', label: t('analytics.pinTo', { target: t(pinTargets.words.SCREEN) }), wide: true },
      }}
      ready={!needsSharing}
      follows={[needsSharing && t('analytics.screenHint')]}
      sure={draft.value.audience === 'PUBLIC' && audience !== 'PUBLIC' && t('analytics.publishWarning')}
      action={saving}
      submitLabel={t('analytics.save')}
      onSend={saving.run}
      onDone={onSaved}
      onLeave={onLeave}
    />
  )
}
