import { Button } from 'antd'
import type { ReactElement } from 'react'
import { Link, useLocation } from 'wouter'
import { putForm } from '#contract/administration/forms'
import type { FormDesign } from '#procedures'
import type { Problem } from '../../../../shared/client.ts'
import { translate, useT } from '../../../../shared/i18n.ts'
import { useAction } from '../../../../shared/query.ts'
import { dateTimeText } from '../../../ui/dates.ts'
import { FormError } from '../../../ui/field/FormError.tsx'
import { DataTable } from '../../../ui/list/DataTable.tsx'
import { SplitView } from '../../../ui/list/SplitView.tsx'
import { useToast } from '../../../ui/toast.tsx'
import { useUrlState, workPath } from '../../../ui/urls.ts'
import { designerPath, type OfficeForm, useFormParams } from '../officeForm.ts'
import { PhonePreview } from '../PhonePreview.tsx'

/** Links to the burden approval of a collection. */
export const RequestLink = ({ caseId, label }: { caseId: string; label: string }): ReactElement => (
  <Link href={`${workPath('data', 'info-request')}&case=${caseId}`}>{label}</Link>
)

function describeChanges({ fields }: FormDesign, previous: FormDesign | undefined): string {
  const before = new Map(previous?.fields.map((field) => [field.key, JSON.stringify(field)]))
  const kept = fields.filter(({ key }) => before.has(key))
  const changed = kept.filter((field) => before.get(field.key) !== JSON.stringify(field))
  return translate('formDesigner.changeCounts', {
    added: fields.length - kept.length,
    changed: changed.length,
    removed: before.size - kept.length,
  })
}

/** The published versions, newest first. Each can be previewed and made the draft again. */
export function Versions({ form }: { form: OfficeForm }): ReactElement {
  const t = useT()
  const toast = useToast()
  const address = useUrlState()
  const [, navigate] = useLocation()
  const params = useFormParams(form.id)
  const saving = useAction(putForm)
  const { versions } = form
  const open = versions.find(({ version }) => String(version) === address.get('version'))
  async function restore(design: FormDesign): Promise<void> {
    const { revision } = await saving.run({ params, body: { design, revision: form.revision } })
    toast(
      t('formDesigner.restored'),
      () => void saving.run({ params, body: { design: form.design, revision } }).catch(({ message }: Problem) => toast(message)),
    )
    navigate(designerPath(form.id))
  }
  return (
    <SplitView
      list={
        <div className="form-totals">
          <DataTable
            label={t('formDesigner.tabs.versions')}
            rows={versions.toReversed()}
            idOf={({ version }) => String(version)}
            openId={address.get('version')}
            onOpen={({ version }) => address.set({ version: String(version) })}
            columns={[
              {
                key: 'version',
                title: t('formDesigner.version'),
                cell: ({ version }) =>
                  t(version === form.liveVersion ? 'formDesigner.liveVersion' : 'formDesigner.versionName', { version }),
              },
              { key: 'at', title: t('formDesigner.publishedAt'), cell: ({ publishedAt }) => dateTimeText(publishedAt) },
              {
                key: 'changes',
                title: t('formDesigner.changes'),
                cell: (row) => describeChanges(row.design, versions[versions.indexOf(row) - 1]?.design),
              },
              {
                key: 'review',
                title: t('formDesigner.review'),
                cell: ({ request }) => (request ? <RequestLink caseId={request.caseId} label={t(request.stateWords)} /> : '—'),
              },
            ]}
          />
        </div>
      }
      record={
        open
          ? {
              key: String(open.version),
              title: t('formDesigner.versionName', { version: open.version }),
              body: (
                <>
                  <Button loading={saving.busy} onClick={() => void restore(open.design).catch(() => {})}>
                    {t('formDesigner.restore')}
                  </Button>
                  <FormError problem={saving.problem} />
                  <PhonePreview design={open.design} />
                </>
              ),
            }
          : null
      }
      onClose={() => address.set({ version: undefined })}
    />
  )
}
