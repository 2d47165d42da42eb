import {
  AlignLeftOutlined,
  CalendarOutlined,
  CheckCircleOutlined,
  CheckSquareOutlined,
  FontSizeOutlined,
  HolderOutlined,
  NumberOutlined,
  PaperClipOutlined,
  PhoneOutlined,
  PictureOutlined,
  SettingOutlined,
  TableOutlined,
} from '@ant-design/icons'
import { Button } from 'antd'
import { type KeyboardEvent, type ReactElement, useRef } from 'react'
import { designFieldTypes } from '#contract/administration/formDesign'
import { type DesignField, designLimits } from '#procedures'
import { useT } from '../../../../shared/i18n.ts'
import { createRowEditor } from '../../../../shared/questions.ts'

const icons = {
  TEXT: FontSizeOutlined,
  LONG_TEXT: AlignLeftOutlined,
  PHONE: PhoneOutlined,
  NUMBER: NumberOutlined,
  DATE: CalendarOutlined,
  SINGLE: CheckCircleOutlined,
  MULTIPLE: CheckSquareOutlined,
  PHOTO: PictureOutlined,
  FILE: PaperClipOutlined,
  TABLE: TableOutlined,
}

interface FieldPaletteProps {
  isFull: boolean
  error: string | undefined
  onAdd: (type: DesignField['type']) => void
}

export function FieldPalette({ isFull, error, onAdd }: FieldPaletteProps): ReactElement {
  const t = useT()
  return (
    <section aria-label={t('formDesigner.addField')}>
      <h3>{t('formDesigner.addField')}</h3>
      <div className="designer-palette">
        {designFieldTypes.map((type) => {
          const Icon = icons[type]
          return (
            <Button key={type} block icon={<Icon aria-hidden />} disabled={isFull} onClick={() => onAdd(type)}>
              {t(designFieldTypes.words[type])}
            </Button>
          )
        })}
      </div>
      {isFull && <p className="quiet">{t('formDesigner.limit', { count: designLimits.fields })}</p>}
      {error !== undefined && (
        <p className="wrong" role="alert">
          {error}
        </p>
      )}
    </section>
  )
}

interface FieldListProps {
  fields: readonly DesignField[]
  /** Here and in the keys, undefined stands for the form's settings. */
  selected: DesignField | undefined
  faultyKeys: readonly (string | undefined)[]
  onSelect: (key: string | undefined) => void
  onFields: (fields: DesignField[]) => void
  onCopy: () => void
}

/** The outline of a design. It is one tab stop, and the selection follows the focus. */
export function FieldList({ fields, selected, faultyKeys, onSelect, onFields, onCopy }: FieldListProps): ReactElement {
  const t = useT()
  const list = useRef<HTMLOListElement>(null)
  const dragged = useRef<DesignField>(undefined)
  const { move, remove } = createRowEditor(fields, onFields)
  function onKey(event: KeyboardEvent): void {
    const index = selected === undefined ? -1 : fields.indexOf(selected)
    const to = { ArrowUp: index - 1, ArrowDown: index + 1, Home: 0, End: fields.length - 1 }[event.key]
    if (to !== undefined && !event.altKey) list.current?.querySelectorAll('button')[to + 1]?.focus()
    else if (selected && to !== undefined && to in fields) move(selected, to)
    else if (selected && event.key === 'Delete') remove(selected)
    else if (event.key === 'd' && (event.ctrlKey || event.metaKey)) onCopy()
    else return
    event.preventDefault()
  }
  return (
    <section aria-label={t('formDesigner.outline')}>
      <h3>{t('formDesigner.outline')}</h3>
      <ol ref={list}>
        {[undefined, ...fields].map((field, position) => (
          <li key={field?.key ?? ''}>
            <button
              type="button"
              className="designer-item"
              aria-current={field === selected || undefined}
              tabIndex={field === selected ? 0 : -1}
              onClick={() => onSelect(field?.key)}
              onFocus={() => onSelect(field?.key)}
              onKeyDown={onKey}
              draggable={field !== undefined}
              onDragStart={({ dataTransfer }) => {
                dataTransfer.setData('application/x-form-field', String(position))
                dragged.current = field
              }}
              onDragEnd={() => (dragged.current = undefined)}
              onDragOver={(event) => dragged.current && event.preventDefault()}
              onDrop={() => dragged.current && move(dragged.current, Math.max(0, position - 1))}
            >
              {field ? <HolderOutlined aria-hidden /> : <SettingOutlined aria-hidden />}
              <b>{field ? field.label : t('formDesigner.settings')}</b>
              {faultyKeys.includes(field?.key) ? (
                <span className="flag bad">{t('formDesigner.faulty')}</span>
              ) : (
                field?.showIf && <small className="flag">{t('formDesigner.hasCondition')}</small>
              )}
              {field && <small>{t(designFieldTypes.words[field.type])}</small>}
            </button>
          </li>
        ))}
      </ol>
      {fields.length > 0 && <p className="quiet">{t('formDesigner.keys')}</p>}
    </section>
  )
}
