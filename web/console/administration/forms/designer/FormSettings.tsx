import { Button, Checkbox } from 'antd'
import type { ReactElement } from 'react'
import { formApprovers, formAudiences } from '#contract/administration/formDesign'
import type { FormDesign } from '#procedures'
import { useT } from '../../../../shared/i18n.ts'
import { Field } from '../../../ui/field/Field.tsx'
import { RowButtons } from '../../../ui/field/RowButtons.tsx'
import { Fields } from '../../../ui/form/Fields.tsx'
import { maxTitleLength } from '../officeForm.ts'
import type { ErrorAt } from './fields.ts'

interface FormSettingsProps {
  design: FormDesign
  errorAt: ErrorAt
  onChange: (part: Partial<FormDesign>) => void
}

/** The settings of a whole form: its title, who answers, and who approves. */
export function FormSettings({ design, errorAt, onChange }: FormSettingsProps): ReactElement {
  const t = useT()
  const { audience, approvals } = design
  const addable = formApprovers.filter((approver) => !approvals.includes(approver) && (audience !== 'ANYONE' || approver === 'OWNER'))
  const mayBeAnonymous = design.anonymous || audience === 'MEMBERS' || audience === 'ANYONE'
  const switches = (['repeatable', 'sensitive', 'anonymous'] as const).filter((name) => name !== 'anonymous' || mayBeAnonymous)
  return (
    <>
      <Fields
        value={design}
        change={onChange}
        error={errorAt}
        fields={{
          title: { type: 'text', label: t('formDesigner.title'), longest: maxTitleLength },
          description: { type: 'text', label: t('formDesigner.description'), longest: 1000, lines: 2 },
          audience: {
            type: 'one of',
            label: t('formDesigner.audience'),
            options: formAudiences,
            hint: t(`formDesigner.audiences.${audience}`),
          },
        }}
      />
      {switches.map((name) => (
        <div key={name}>
          <Checkbox checked={design[name]} onChange={({ target }) => onChange({ [name]: target.checked })}>
            {t(`formDesigner.switches.${name}`)}
          </Checkbox>
          <p className="quiet">{t(`formDesigner.switchHints.${name}`)}</p>
          {errorAt(name) !== undefined && (
            <p className="wrong" role="alert">
              {errorAt(name)}
            </p>
          )}
        </div>
      ))}
      <Field
        group
        label={t('formDesigner.approvals')}
        hint={t(approvals.length === 0 ? 'formDesigner.noApprovals' : 'formDesigner.approvalsHint')}
        error={errorAt('approvals')}
      >
        <div className="stack">
          {approvals.map((approver, index) => (
            <div key={approver} className="designer-row">
              <span>
                {index + 1}. {t(formApprovers.words[approver])}
              </span>
              <RowButtons
                rows={approvals}
                row={approver}
                name={t('formDesigner.stage', { n: index + 1 })}
                onRows={(next) => onChange({ approvals: next })}
              />
            </div>
          ))}
          <div className="buttons">
            {addable.map((approver) => (
              <Button
                key={approver}
                type="dashed"
                disabled={design.anonymous}
                onClick={() => onChange({ approvals: [...approvals, approver] })}
              >
                {t('formDesigner.addApprover', { name: t(formApprovers.words[approver]) })}
              </Button>
            ))}
          </div>
        </div>
      </Field>
    </>
  )
}
