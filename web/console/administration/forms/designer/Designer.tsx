/** The form designer: the fields on the left, the selected one's properties in the middle, and a preview on the right. */
import { useQueryClient } from '@tanstack/react-query'
import { Button } from 'antd'
import { type ReactElement, useEffect, useEffectEvent, useRef, useState } from 'react'
import { flushSync } from 'react-dom'
import { Link } from 'wouter'
import { checkDesign, type DesignFault, type DesignField, designLimits, type FormDesign } from '#procedures'
import { scrollToError } from '../../../../shared/focus.ts'
import { EditConflict } from '../../../../shared/form/EditConflict.tsx'
import { useT } from '../../../../shared/i18n.ts'
import { FormError } from '../../../ui/field/FormError.tsx'
import { useSaveKey } from '../../../../shared/form/useSaveKey.ts'
import { RowButtons } from '../../../ui/field/RowButtons.tsx'
import { type OfficeForm, resultsPath } from '../officeForm.ts'
import { PhonePreview } from '../PhonePreview.tsx'
import { getConflictLabels } from './conflictLabels.ts'
import { FieldList, FieldPalette } from './FieldList.tsx'
import { FieldProperties } from './FieldProperties.tsx'
import { copyField, createField, type ErrorAt } from './fields.ts'
import { FormSettings } from './FormSettings.tsx'
import { PublishDialog } from './PublishDialog.tsx'
import { type DesignDraft, useDesignDraft } from './useDesignDraft.ts'
import './designer.css'

/** Ctrl-Z, Ctrl-Shift-Z and Ctrl-Y. A text input keeps the browser's own undo. */
function useUndoKeys({ undo, redo }: DesignDraft): void {
  const onKey = useEffectEvent((event: KeyboardEvent) => {
    // Autofill sends key events that have neither a key nor modifiers.
    if (!(event.ctrlKey || event.metaKey)) return
    const key = event.key.toLowerCase()
    if (key !== 'z' && key !== 'y') return
    if ((event.target as Element).closest('input:not([type=checkbox]), textarea, [aria-modal], .phone-preview') !== null) return
    event.preventDefault()
    if (key === 'y' || event.shiftKey) redo?.()
    else undo?.()
  })
  useEffect(() => {
    const listener = (event: KeyboardEvent): void => onKey(event)
    document.addEventListener('keydown', listener)
    return () => document.removeEventListener('keydown', listener)
  }, [])
}

export function Designer({ form }: { form: OfficeForm }): ReactElement {
  const t = useT()
  const queries = useQueryClient()
  const draft = useDesignDraft(form)
  const { design, change } = draft
  const { fields } = design
  const root = useRef<HTMLDivElement>(null)
  /** Undefined selects the form's settings. */
  const [selectedKey, select] = useState<string>()
  const [wasChecked, setChecked] = useState(false)
  const [isPublishing, setPublishing] = useState(false)
  const [refused, setRefused] = useState<{ design: FormDesign; faults: DesignFault[] }>()
  const index = fields.findIndex(({ key }) => key === selectedKey)
  const selected = fields[index]
  const live = form.versions.filter(({ version }) => version === form.liveVersion).map((version) => version.design)
  const localFaults = checkDesign(design, live)
  // The server's faults are located by position, so they hold only until the next edit.
  const allFaults = refused?.design === design ? refused.faults : localFaults
  // A new form is not marked as wrong before the user has begun.
  const faults = allFaults.filter(({ path }) => wasChecked || (path !== 'title' && path !== 'fields'))
  const keyOf = ({ path }: DesignFault): string | undefined => fields[Number(/^fields\.(\d+)/.exec(path)?.[1])]?.key
  const errorAt: ErrorAt = (path) => faults.filter((fault) => fault.path === path).map(({ sentence }) => t(sentence))[0]

  /** After a failure, the form is loaded again, which reveals a colleague's newer draft. */
  const save = (onSaved?: () => void): void => void draft.save().then(onSaved, () => queries.invalidateQueries())
  useSaveKey(root, () => draft.busy || save())
  useUndoKeys(draft)

  function insert(field: DesignField): void {
    if (fields.length >= designLimits.fields) return
    flushSync(() => {
      change({ fields: fields.toSpliced(index < 0 ? fields.length : index + 1, 0, field) })
      select(field.key)
    })
    const label = root.current?.querySelector<HTMLInputElement>('[data-properties] input')
    label?.focus()
    label?.select()
  }
  function rearrange(next: DesignField[]): void {
    const isRemoval = next.length < fields.length
    flushSync(() => {
      change({ fields: next })
      if (isRemoval) select((next[index] ?? next.at(-1))?.key)
    })
    if (isRemoval) root.current?.querySelector<HTMLElement>('.designer-item[aria-current]')?.focus()
  }
  function publish(): void {
    setChecked(true)
    const [first] = localFaults
    if (first === undefined) return save(() => setPublishing(true))
    select(keyOf(first))
    scrollToError()
  }
  function showServerFaults(found: DesignFault[]): void {
    setPublishing(false)
    setRefused({ design, faults: found })
    select(found.map(keyOf)[0])
  }
  const copySelected = (): void => selected && insert(copyField(selected, fields))
  const heading = t(selected ? 'formDesigner.properties' : 'formDesigner.settings')
  return (
    <div className="page form-designer" ref={root}>
      <div className="toolbar">
        <Link href={resultsPath(form.id)} onClick={() => save()}>
          {t('formDesigner.back')}
        </Link>
        <h2>{design.title || t('formDesigner.untitled')}</h2>
        <span className="quiet" role="status">
          {t(draft.isUnsaved ? 'formDesigner.unsaved' : 'formDesigner.saved')}
        </span>
        <span className="toolbar-end">
          {wasChecked && faults.length > 0 && (
            <span className="wrong" role="alert">
              {t('formDesigner.faults', { count: faults.length })}
            </span>
          )}
          <Button disabled={!draft.undo} onClick={draft.undo}>
            {t('console.undo')}
          </Button>
          <Button disabled={!draft.redo} onClick={draft.redo}>
            {t('formDesigner.redo')}
          </Button>
          <Button disabled={!draft.isUnsaved} onClick={draft.discard}>
            {t('formDesigner.discard')}
          </Button>
          <Button loading={draft.busy} onClick={() => save()}>
            {t('formDesigner.save')}
          </Button>
          <Button type="primary" disabled={draft.busy} onClick={publish}>
            {t('formDesigner.publish')}
          </Button>
        </span>
      </div>
      <EditConflict edit={draft.edit} labels={getConflictLabels([...form.design.fields, ...fields])} problem={draft.problem}>
        <FormError problem={draft.problem} />
      </EditConflict>
      <div className="designer-columns">
        <div className="card">
          <FieldPalette
            isFull={fields.length >= designLimits.fields}
            error={errorAt('fields')}
            onAdd={(type) => insert(createField(type, fields))}
          />
          <FieldList
            fields={fields}
            selected={selected}
            faultyKeys={faults.filter(({ path }) => path !== 'fields').map(keyOf)}
            onSelect={select}
            onFields={rearrange}
            onCopy={copySelected}
          />
        </div>
        <section className="card" data-properties="" aria-label={heading}>
          <header>
            <h3>{heading}</h3>
            {selected && (
              <Button disabled={fields.length >= designLimits.fields} onClick={copySelected}>
                {t('formDesigner.copyField')}
              </Button>
            )}
            {selected && <RowButtons rows={fields} row={selected} name={t('formDesigner.field')} onRows={rearrange} />}
          </header>
          {selected ? (
            <FieldProperties
              key={selected.key}
              field={selected}
              earlier={fields.slice(0, index)}
              errorAt={(path) => errorAt(`fields.${index}.${path}`)}
              onField={(field) => change({ fields: fields.toSpliced(index, 1, field) })}
            />
          ) : (
            <FormSettings design={design} errorAt={errorAt} onChange={change} />
          )}
        </section>
        <PhonePreview design={design} selectedKey={selectedKey} />
      </div>
      {isPublishing && <PublishDialog form={form} onFaults={showServerFaults} onClose={() => setPublishing(false)} />}
    </div>
  )
}
