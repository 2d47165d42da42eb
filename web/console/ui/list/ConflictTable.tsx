import { Button } from 'antd'
import { useT } from '../../../shared/i18n.ts'
import { useAutoFocus } from '../field/keyboard.ts'
import { DataTable } from './DataTable.tsx'

interface ConflictTableProps {
  /** The fields that differ, each with its label and both values as display text. */
  fields: readonly { key: string; name: string; mine: string; theirs: string }[]
  onKeepMine: () => void
  onTake: () => void
}

/** Shows an edit conflict side by side. Nothing is overwritten until the user chooses a version. */
export function ConflictTable({ fields, onKeepMine, onTake }: ConflictTableProps) {
  const t = useT()
  const sectionRef = useAutoFocus<HTMLElement>()
  return (
    <section className="conflict card wait-edge" role="alert" tabIndex={-1} ref={sectionRef}>
      <p>
        <b>{t('console.conflict.title')}</b> {t(fields.length === 0 ? 'console.conflict.same' : 'console.conflict.note')}
      </p>
      {fields.length > 0 && (
        <DataTable
          embedded
          label={t('console.conflict.title')}
          rows={fields}
          idOf={({ key }) => key}
          columns={[
            { key: 'field', title: t('console.conflict.field'), namesRow: true, cell: ({ name }) => name },
            { key: 'mine', title: t('console.conflict.mine'), cell: ({ mine }) => <span className="prose">{mine || '—'}</span> },
            { key: 'theirs', title: t('console.conflict.theirs'), cell: ({ theirs }) => <span className="prose">{theirs || '—'}</span> },
          ]}
        />
      )}
      <div className="buttons">
        <Button onClick={onKeepMine}>{t('console.conflict.keepMine')}</Button>
        <Button onClick={onTake}>{t('console.conflict.take')}</Button>
      </div>
    </section>
  )
}
