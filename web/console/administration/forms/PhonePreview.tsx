import { Button } from 'antd'
import { type ReactElement, useEffect, useRef, useState } from 'react'
import { prefillSources } from '#contract/administration/formDesign'
import { type Answers, type FormDesign, getVisibleFields, validateAnswer } from '#procedures'
import { FormIntro } from '../../../shared/administration/forms/FormIntro.tsx'
import { toRenderedForm } from '../../../shared/administration/forms/forms.ts'
import { type AttachmentStore, AttachmentStoreContext } from '../../../shared/core/cases/useFileUpload.ts'
import { newId } from '../../../shared/device.ts'
import { dropRemovedOptions } from '../../../shared/form/removedOptions.ts'
import { useT } from '../../../shared/i18n.ts'
import { useSession } from '../../../shared/session.tsx'
import { ProcedureField } from '../../core/cases/ProcedureField.tsx'
import { useToday } from '../../ui/field/today.ts'

const previewStore: AttachmentStore = { save: async ({ name, type }) => ({ fileId: newId(), name, mediaType: type }) }

/** A design at a phone's width, with working conditions and validation. It sends nothing to the server. */
export function PhonePreview({ design, selectedKey }: { design: FormDesign; selectedKey?: string | undefined }): ReactElement {
  const t = useT()
  const ownerName = useSession().post?.organisationName ?? ''
  const samples: Answers = { PHONE: '13800000000', MEMBER_COUNT: 20, TODAY: useToday() }
  const [entered, setEntered] = useState<Answers>({})
  const [isChecked, setChecked] = useState(false)
  const screen = useRef<HTMLDivElement>(null)
  useEffect(() => {
    screen.current?.querySelector(`[data-key="${selectedKey}"]`)?.scrollIntoView({ block: 'nearest' })
  }, [selectedKey])
  // A trial answer is dropped when its field changes type or prefill.
  const slots = new Map(design.fields.map(({ key, type, prefill }) => [key, `${key} ${type} ${prefill}`]))
  const slotOf = (key: string): string => slots.get(key) ?? key
  const draft: Answers = Object.fromEntries(
    design.fields.map(({ key, prefill }) => [
      key,
      slotOf(key) in entered ? entered[slotOf(key)] : prefill && (samples[prefill] ?? `[${t(prefillSources.words[prefill])}]`),
    ]),
  )
  const form = toRenderedForm(design)
  const answers = dropRemovedOptions(form, draft)
  const fields = getVisibleFields(form, answers).map(([key, field]) => ({
    key,
    field,
    fault: isChecked ? validateAnswer(key, field, answers) : undefined,
  }))
  const hidden = design.fields.length - fields.length
  const faults = fields.filter(({ fault }) => fault !== undefined).length
  return (
    <section className="phone-preview" aria-label={t('formDesigner.preview')}>
      <p>
        <small>{t('formDesigner.preview')}</small>
        <b>{design.title || t('formDesigner.untitled')}</b>
      </p>
      <div className="stack" ref={screen}>
        <FormIntro form={{ design, ownerName }} />
        <AttachmentStoreContext value={previewStore}>
          {fields.map(({ key, field, fault }) => (
            <div key={slotOf(key)} className="card" data-key={key} data-selected={key === selectedKey ? '' : undefined}>
              <ProcedureField
                code=""
                name={key}
                field={field}
                value={answers[key]}
                error={fault && t(fault)}
                onChange={(value) => setEntered((current) => ({ ...current, [slotOf(key)]: value }))}
              />
            </div>
          ))}
        </AttachmentStoreContext>
        {hidden > 0 && <p className="quiet">{t('formDesigner.hiddenFields', { count: hidden })}</p>}
        {isChecked && (
          <p role="status">{t(faults === 0 ? 'formDesigner.previewValid' : 'formDesigner.previewInvalid', { count: faults })}</p>
        )}
        <Button block onClick={() => setChecked(!isChecked)}>
          {t(isChecked ? 'formDesigner.stopTrying' : 'formDesigner.trySubmit')}
        </Button>
      </div>
    </section>
  )
}
