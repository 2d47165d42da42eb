import type { ReactElement, ReactNode } from 'react'
import { useT } from '../../../shared/i18n.ts'
import type { Selection } from './useSelection.ts'
import './translations.ts'

/** The number of selected rows, and the actions on them. It is always shown, so that the rows do not move at the first tick. */
export function SelectionBar<Row>({ selection, children }: { selection: Selection<Row>; children: ReactNode }): ReactElement {
  const t = useT()
  const { count, total, isAll, selectAll, clear } = selection
  return (
    <div className="selection-bar">
      <span aria-live="polite">{t(isAll && total === undefined ? 'lists.selectedAtLeast' : 'lists.selected', { count })}</span>
      {selectAll && (
        <button type="button" className="link" onClick={selectAll}>
          {total === undefined ? t('lists.selectMatching') : t('lists.selectAll', { total })}
        </button>
      )}
      {count > 0 && (
        <button type="button" className="link" onClick={clear}>
          {t('lists.clearSelection')}
        </button>
      )}
      <span className="selection-actions">{children}</span>
    </div>
  )
}
