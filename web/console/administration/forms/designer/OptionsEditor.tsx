import { Button, Input } from 'antd'
import { type ClipboardEvent, type ReactElement, useRef } from 'react'
import { flushSync } from 'react-dom'
import { designLimits } from '#procedures'
import { useT } from '../../../../shared/i18n.ts'
import { createRowEditor } from '../../../../shared/questions.ts'
import { Field } from '../../../ui/field/Field.tsx'
import { RowButtons } from '../../../ui/field/RowButtons.tsx'
import { useToast } from '../../../ui/toast.tsx'
import { createOption, type ErrorAt, maxLabelLength, type Option } from './fields.ts'

interface OptionsEditorProps {
  options: readonly Option[]
  errorAt: ErrorAt
  onOptions: (options: Option[]) => void
}

/** Edits the options of a choice. Enter goes to the next option, adding it if necessary. Pasted lines become one option each. */
export function OptionsEditor({ options, errorAt, onOptions }: OptionsEditorProps): ReactElement {
  const t = useT()
  const toast = useToast()
  const root = useRef<HTMLDivElement>(null)
  const { add, set } = createRowEditor(options, onOptions)
  const limit = { count: designLimits.options }
  const isFull = options.length >= limit.count
  function goTo(index: number): void {
    if (index === options.length && !isFull) flushSync(() => add(createOption(t('formDesigner.option', { n: index + 1 }))))
    const input = root.current?.querySelectorAll('input')[index]
    input?.focus()
    input?.select()
  }
  function paste(event: ClipboardEvent, option: Option): void {
    const labels = event.clipboardData
      .getData('text')
      .split(/[\n\t]/)
      .map((line) => line.trim())
      .filter(Boolean)
    if (labels.length < 2) return
    event.preventDefault()
    if (options.length - 1 + labels.length > limit.count) return toast(t('formDesigner.limit', limit))
    const index = options.indexOf(option)
    flushSync(() => onOptions(options.toSpliced(index, 1, ...labels.map(createOption))))
    goTo(index)
  }
  return (
    <Field group label={t('formDesigner.options')} hint={t('formDesigner.optionsHint', limit)} error={errorAt('options')}>
      <div className="stack" ref={root}>
        {options.map((option, index) => {
          const name = t('formDesigner.option', { n: index + 1 })
          const error = errorAt(`options.${index}.label`) ?? errorAt(`options.${index}.key`)
          return (
            <div key={option.key} className="designer-row">
              <Input
                aria-label={name}
                aria-invalid={error !== undefined}
                status={error === undefined ? '' : 'error'}
                maxLength={maxLabelLength}
                value={option.label}
                onChange={({ target }) => set(option, { label: target.value })}
                onKeyDown={({ key, nativeEvent }) => key === 'Enter' && !nativeEvent.isComposing && goTo(index + 1)}
                onPaste={(event) => paste(event, option)}
              />
              <RowButtons rows={options} row={option} name={name} onRows={onOptions} />
              {error !== undefined && (
                <p className="wrong" role="alert">
                  {error}
                </p>
              )}
            </div>
          )
        })}
        <Button disabled={isFull} onClick={() => goTo(options.length)}>
          {t('formDesigner.addOption')}
        </Button>
      </div>
    </Field>
  )
}
