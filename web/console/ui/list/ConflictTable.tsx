import { Button } from 'antd'
import { useT } from '../../../shared/i18n.ts'
import { useAutoFocus } from '../field/keyboard.ts'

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
        <table className="plain">
          <thead>
            <tr>
              <th scope="col">{t('console.conflict.field')}</th>
              <th scope="col">{t('console.conflict.mine')}</th>
              <th scope="col">{t('console.conflict.theirs')}</th>
            </tr>
          </thead>
          <tbody>
            {fields.map(({ key, name, mine, theirs }) => (
              <tr key={key}>
                <th scope="row">{name}</th>
                <td className="prose">{mine || '—'}</td>
                <td className="prose">{theirs || '—'}</td>
              </tr>
            ))}
          </tbody>
        </table>
      )}
      <div className="buttons">
        <Button onClick={onKeepMine}>{t('console.conflict.keepMine')}</Button>
        <Button onClick={onTake}>{t('console.conflict.take')}</Button>
      </div>
    </section>
  )
}
