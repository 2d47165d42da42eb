/** Lets the user hide a list's columns. The address keeps the choice (`?hideColumns=sender,reply`), and printing and exporting follow it. */
import { SettingOutlined } from '@ant-design/icons'
import { Button, Checkbox } from 'antd'
import { type ReactElement, useRef, useState } from 'react'
import { useT } from '../../../shared/i18n.ts'
import { useUrlState } from '../urls.ts'
import type { ListColumn } from './tableProps.ts'
import './translations.ts'

/** A shorter table fits every screen. */
const minColumns = 4

interface ColumnChoice<Row> {
  shown: readonly ListColumn<Row>[]
  /** The columns that can be hidden: all with a title, except the one that names the row. */
  optional: readonly ListColumn<Row>[]
  setShown: (key: string, isShown: boolean) => void
  showAll: () => void
}

/** Reads the hidden columns from the address. */
export function useColumnChoice<Row>(columns: readonly ListColumn<Row>[]): ColumnChoice<Row> {
  const address = useUrlState()
  const optional = columns.length < minColumns ? [] : columns.slice(1).filter(({ title, namesRow }) => title && !namesRow)
  const hidden = optional.map(({ key }) => key).filter((key) => address.get('hideColumns')?.split(',').includes(key))
  return {
    shown: columns.filter(({ key }) => !hidden.includes(key)),
    optional,
    setShown: (key, isShown) => address.set({ hideColumns: (isShown ? hidden.filter((each) => each !== key) : [...hidden, key]).join() }),
    showAll: () => address.set({ hideColumns: undefined }),
  }
}

/** A button whose panel follows it in the tab order. Escape, or a click or the focus elsewhere, closes the panel. */
export function ColumnChooser<Row>({ shown, optional, setShown, showAll }: ColumnChoice<Row>): ReactElement | null {
  const t = useT()
  const [isOpen, setIsOpen] = useState(false)
  const button = useRef<HTMLButtonElement>(null)
  if (optional.length === 0) return null
  return (
    // oxlint-disable-next-line jsx-a11y/no-static-element-interactions -- it only handles the events of its controls
    <span
      className="column-chooser"
      onBlur={({ currentTarget, relatedTarget }) => currentTarget.contains(relatedTarget) || setIsOpen(false)}
      onKeyDown={(event) => {
        if (event.key !== 'Escape' || !isOpen) return
        event.preventDefault()
        setIsOpen(false)
        button.current?.focus()
      }}
    >
      <Button
        ref={button}
        icon={<SettingOutlined aria-hidden />}
        title={t('lists.columns')}
        aria-label={t('lists.columns')}
        aria-expanded={isOpen}
        onClick={({ currentTarget }) => {
          // Safari does not focus a clicked button.
          currentTarget.focus()
          setIsOpen(!isOpen)
        }}
      />
      {isOpen && (
        <fieldset aria-label={t('lists.columns')} tabIndex={-1}>
          {optional.map((column) => (
            <Checkbox key={column.key} checked={shown.includes(column)} onChange={({ target }) => setShown(column.key, target.checked)}>
              {column.title}
              {column.hideWhenNarrow && <small className="only-when-narrow quiet">{t('lists.hiddenWhenNarrow')}</small>}
            </Checkbox>
          ))}
          <Button type="link" size="small" onClick={showAll}>
            {t('lists.allColumns')}
          </Button>
        </fieldset>
      )}
    </span>
  )
}
