/** Form for a course: its title, summary and chapters. */
import { Button } from 'antd'
import { useState } from 'react'
import type { z } from 'zod'
import { type Pack as PackShape, partKinds, putPack } from '#contract/party-life/study'
import { newId } from '../../../shared/device.ts'
import { useT } from '../../../shared/i18n.ts'
import { useAction } from '../../../shared/query.ts'
import { Form } from '../../ui/field/Form.tsx'
import { newIdFor, useDraft } from '../../../shared/form/draft.ts'
import { RowButtons } from '../../ui/field/RowButtons.tsx'
import { type PartFormValues, PartFields } from './PartFields.tsx'

type Pack = z.output<typeof PackShape>

interface PackFormProps {
  organisationId: string
  /** The pack to edit, or undefined for a new pack. */
  pack?: Pack
  onDone: (packId: string) => void
}

const toFormValues = (pack: Pack | undefined) => ({
  title: pack?.title ?? '',
  summary: pack?.summary ?? '',
  topic: pack?.topic ?? '',
  minutes: String(pack?.minutes ?? 60),
  expiresOn: pack?.expiresOn ?? null,
  parts:
    pack?.parts.map(({ id, kind, title, text, fileId, document, assetId, questions }): PartFormValues => ({
      id,
      kind,
      title,
      text,
      fileId,
      document,
      assetId,
      questions,
    })) ?? [],
  version: pack?.version,
})

export function PackForm({ organisationId, pack, onDone }: PackFormProps) {
  const t = useT()
  const submitting = useAction(putPack)
  const [packId] = useState(() => pack?.id ?? newIdFor(`pack.${organisationId}`))
  const draft = useDraft(`pack.${packId}`, toFormValues(pack))
  const { parts } = draft.value
  const setParts = (next: (current: PartFormValues[]) => PartFormValues[]) => draft.change((current) => ({ parts: next(current.parts) }))
  const { problem } = submitting
  return (
    <Form
      draft={draft}
      fields={{
        title: { type: 'text', label: t('console.study.name'), longest: 80, wide: true },
        summary: {
          type: 'text',
          label: t('console.study.summary'),
          hint: t('console.study.summaryHint'),
          longest: 300,
          lines: 2,
          wide: true,
        },
        topic: { type: 'text', label: t('console.study.topic'), longest: 20 },
        minutes: { type: 'digits', label: t('console.study.minutesField'), hint: t('console.study.minutesHint'), longest: 3 },
        expiresOn: { type: 'day', label: t('console.study.expires'), hint: t('console.study.expiresHint') },
      }}
      action={submitting}
      onSend={({ minutes, ...typed }) =>
        submitting.run({
          params: { organisationId, packId },
          body: {
            ...typed,
            minutes: Number(minutes),
            parts: typed.parts.map(({ questions, ...part }) => ({ ...part, questionIds: questions?.map(({ id }) => id) })),
          },
        })
      }
      onDone={() => onDone(packId)}
      submitLabel={t('console.study.submit')}
      toldBelow={{ parts: t('console.study.parts') }}
      onLeave={pack && (() => onDone(packId))}
    >
      <p className="quiet">{t('console.study.reviewHint')}</p>
      {parts.map((part, index) => (
        <PartFields
          key={part.id}
          organisationId={organisationId}
          packId={packId}
          part={part}
          error={(name) => problem?.of(`body.parts.${index}.${name}`)}
          onChange={(change) => setParts((current) => current.map((each) => (each.id === part.id ? { ...each, ...change } : each)))}
        >
          <RowButtons rows={parts} row={part} name={part.title || t(partKinds.words[part.kind])} onRows={(rows) => setParts(() => rows)} />
        </PartFields>
      ))}
      <div className="buttons">
        {partKinds.map((kind) => (
          <Button key={kind} onClick={() => setParts((current) => [...current, { id: newId(), kind, title: '', text: '', fileId: null }])}>
            {t(`console.study.addPart.${kind}`)}
          </Button>
        ))}
      </div>
    </Form>
  )
}
