import { Input } from 'antd'
import { useState } from 'react'
import { putKit } from '#contract/party-life/plans'
import { addMonths } from '#rules'
import { newId } from '../../../shared/device.ts'
import { useT } from '../../../shared/i18n.ts'
import { useAction } from '../../../shared/query.ts'
import type { Kit } from '../../../shared/party-life/plans/basis.ts'
import { useDraft } from '../../../shared/form/draft.ts'
import { useToday } from '../../ui/field/today.ts'
import { Form } from '../../ui/field/Form.tsx'
import { AttachmentsField } from '../../ui/field/AttachmentsField.tsx'

interface KitFormProps {
  organisationId: string
  kitId: string
  /** Undefined for a new kit. */
  kit: Kit | undefined
  /** Months that already have a kit. */
  taken: readonly string[]
  onDone: () => void
}

/** Finds the first month without a kit, starting at `month`. */
const firstFreeMonth = (month: string, taken: readonly string[]): string =>
  taken.includes(month) ? firstFreeMonth(addMonths(`${month}-01`, 1).slice(0, 7), taken) : month

/** Edits a theme-day kit. The agenda is typed as one item per line. */
export function KitForm({ organisationId, kitId, kit, taken, onDone }: KitFormProps) {
  const t = useT()
  const thisMonth = useToday().slice(0, 7)
  const [itemIds] = useState(() => kit?.agenda.map(({ id }) => id) ?? [])
  const toFormValues = (from: Kit | undefined) => ({
    month: from?.month ?? firstFreeMonth(thisMonth, taken),
    title: from?.title ?? '',
    agenda: from?.agenda.map(({ title }) => title).join('\n') ?? '',
    reading: from?.reading ?? '',
    task: from?.task ?? '',
    files: from?.files ?? [],
    version: from?.version,
  })
  const saved = toFormValues(kit)
  const draft = useDraft(`kit.${kitId}`, saved, [])
  const saving = useAction(putKit)

  function save({ agenda: typed, files, ...rest }: typeof saved) {
    const lines = typed.split('\n').filter((line) => line.trim() !== '')
    const agenda = lines.map((title, n) => {
      const id = itemIds[n] ?? newId()
      itemIds[n] = id
      return { id, title, note: '' }
    })
    return saving.run({ params: { organisationId, kitId }, body: { ...rest, agenda, fileIds: files.map(({ fileId }) => fileId) } })
  }

  return (
    <Form
      draft={draft}
      fields={{
        month: {
          type: 'own',
          label: t('console.kits.month'),
          hint: kit === undefined && taken.includes(draft.value.month) ? t('console.kits.second') : undefined,
          field: <Input type="month" value={draft.value.month} onChange={({ target }) => draft.change({ month: target.value })} />,
        },
        title: { type: 'text', label: t('console.kits.name'), longest: 80 },
        agenda: {
          type: 'text',
          label: t('console.kits.agenda'),
          hint: t('console.kits.agendaHint'),
          longest: 20_000,
          lines: 4,
          wide: true,
        },
        reading: {
          type: 'text',
          label: t('console.kits.reading'),
          hint: t('console.kits.readingHint'),
          longest: 20_000,
          lines: 6,
          wide: true,
        },
        task: { type: 'text', label: t('console.kits.task'), longest: 2000, lines: 2, wide: true },
      }}
      action={saving}
      onSend={save}
      toldBelow={{ files: t('console.files.title') }}
      onDone={onDone}
      submitLabel={t(kit === undefined ? 'console.kits.publish' : 'console.save')}
      onLeave={onDone}
    >
      <AttachmentsField
        title={t('console.files.title')}
        files={draft.value.files}
        onFiles={(files) => draft.change({ files: files.map((file) => ({ bytes: 0, ...file })) })}
      />
    </Form>
  )
}
