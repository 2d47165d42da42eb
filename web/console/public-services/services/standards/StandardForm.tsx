/** Form in which the head of an agency enters or corrects one local standard. */
import type { ReactElement } from 'react'
import type { ReturnsOf } from '#contract/operation'
import { type listStandards, putStandard, type StandardInput, standardKinds } from '#contract/public-services/standards'
import { useLocalize, useT } from '../../../../shared/i18n.ts'
import { useAction } from '../../../../shared/query.ts'
import { optionsFrom } from '../../../../shared/questions.ts'
import { AreaField } from '../../../party-life/floating/AreaField.tsx'
import { useDraft } from '../../../../shared/form/draft.ts'
import { Form } from '../../../ui/field/Form.tsx'

/** An empty day is ''. `version` is undefined for a new standard. */
export type StandardFields = Omit<StandardInput, 'until'> & { until: string; version: number | undefined }

interface StandardFormProps {
  agencyId: string
  standardId: string
  initial: StandardFields
  services: ReturnsOf<typeof listStandards>['services']
  onClose: () => void
}

export function StandardForm({ agencyId, standardId, initial, services, onClose }: StandardFormProps): ReactElement {
  const t = useT()
  const localize = useLocalize()
  const saving = useAction(putStandard)
  const draft = useDraft(`standard.${standardId}`, initial)
  const { code, areaCode, text, source, from } = draft.value
  const area = <AreaField onlyHere code={areaCode || null} onArea={(chosen) => draft.change({ areaCode: chosen?.code ?? '' })} />
  return (
    <Form
      label={t(initial.version === undefined ? 'standards.add' : 'standards.edit')}
      draft={draft}
      fields={{
        code: {
          type: 'one of',
          label: t('standards.service'),
          none: t('standards.chooseService'),
          wide: true,
          ...optionsFrom(services.map((service) => [service.code, localize(service.name)])),
        },
        kind: { type: 'one of', label: t('standards.kind'), options: standardKinds },
        areaCode: { type: 'own', label: t('standards.area'), field: area },
        text: {
          type: 'text',
          label: t('standards.text'),
          example: t('standards.textExample'),
          hint: t('standards.textHint'),
          longest: 300,
          wide: true,
        },
        source: { type: 'text', label: t('standards.source'), example: t('standards.sourceExample'), longest: 120, wide: true },
        from: { type: 'day', label: t('standards.from'), needed: true },
        until: { type: 'day', label: t('standards.untilOptional'), hint: t('standards.untilHint') },
      }}
      ready={[code, areaCode, text, source, from].every((value) => value.trim() !== '')}
      action={saving}
      onSend={({ until, ...fields }) => saving.run({ params: { agencyId, standardId }, body: { ...fields, until: until || null } })}
      onDone={onClose}
      onLeave={onClose}
      submitLabel={t('standards.save')}
      follows={[t('standards.follows')]}
    />
  )
}
