import { Button, Modal, Typography } from 'antd'
import { type ReactElement, useState } from 'react'
import { useLocation } from 'wouter'
import { deleteForm, exportReplies, putForm, putFormStatus } from '#contract/administration/forms'
import type { QueryOf } from '#contract/operation'
import { fillPath } from '../../../../shared/administration/forms/forms.ts'
import { call, callForFile, type Problem } from '../../../../shared/client.ts'
import { useFileDownload } from '../../../../shared/download.ts'
import { useT } from '../../../../shared/i18n.ts'
import { QrCodeImage } from '../../../../shared/QrCodeImage.tsx'
import { useAction, useAsyncAction } from '../../../../shared/query.ts'
import { ConfirmPanel } from '../../../ui/field/ConfirmPanel.tsx'
import { useDraft } from '../../../../shared/form/draft.ts'
import { FormError } from '../../../ui/field/FormError.tsx'
import { Form } from '../../../ui/field/Form.tsx'
import { useToast } from '../../../ui/toast.tsx'
import { designerPath, maxTitleLength, type OfficeForm, useCreateForm, useFormParams } from '../officeForm.ts'
import { requestId } from '../../../../shared/requestId.ts'

/** What an office does with a form. Exports cover the replies that `query` selects. */
export function FormActions({ form, query }: { form: OfficeForm; query: QueryOf<typeof exportReplies> }): ReactElement {
  const t = useT()
  const toast = useToast()
  const [, navigate] = useLocation()
  const { design, state, audience } = form
  const params = useFormParams(form.id)
  const [dialog, setDialog] = useState<'share' | 'schedule' | 'stop'>()
  const close = (): void => setDialog(undefined)
  const copying = useCreateForm()
  const stopping = useAction(putFormStatus)
  const restoring = useAction(putForm)
  const deleting = useAsyncAction(async () => {
    await call(deleteForm, { params })
    navigate('/forms')
    toast(
      t('formDesigner.deleted'),
      () =>
        void restoring
          .run({ params: { ...params, formId: requestId('restore', params) }, body: { design } })
          .catch(({ message }: Problem) => toast(message)),
    )
  })
  const download = useFileDownload((part: 'totals' | 'all') =>
    callForFile(exportReplies, { params, query: { ...query, only: part === 'totals' ? part : undefined } }),
  )
  const isReleased = form.liveVersion !== null
  const scheduleLabel = t(state === 'OPEN' ? 'formDesigner.changeDate' : 'formDesigner.reopen')
  return (
    <>
      <div className="buttons">
        {isReleased && form.mayReadReplies && (
          <Button type="primary" loading={download.taking === 'totals'} onClick={() => download.take('totals')}>
            {t('formDesigner.exportTotals')}
          </Button>
        )}
        {isReleased && form.mayReadReplies && (
          <Button loading={download.taking === 'all'} onClick={() => download.take('all')}>
            {t('formDesigner.exportAll')}
          </Button>
        )}
        <Button type={state === 'DRAFT' ? 'primary' : 'default'} onClick={() => navigate(designerPath(form.id))}>
          {t('formDesigner.edit')}
        </Button>
        <Button
          loading={copying.busy}
          onClick={() => copying.create({ ...design, title: t('formDesigner.copyOf', { title: design.title }).slice(0, maxTitleLength) })}
        >
          {t('formDesigner.copy')}
        </Button>
        {state === 'OPEN' && <Button onClick={() => setDialog('share')}>{t('formDesigner.share')}</Button>}
        {isReleased && audience !== 'COLLECTION' && <Button onClick={() => setDialog('schedule')}>{scheduleLabel}</Button>}
        {state === 'OPEN' && <Button onClick={() => setDialog('stop')}>{t('formDesigner.stop')}</Button>}
        {state === 'DRAFT' && (
          <Button loading={deleting.busy} onClick={() => void deleting.run(undefined).catch(() => {})}>
            {t('formDesigner.delete')}
          </Button>
        )}
      </div>
      <FormError problem={copying.problem ?? deleting.problem ?? download.problem} />
      {dialog === 'stop' && (
        <ConfirmPanel
          label={t('formDesigner.stop')}
          submitLabel={t('formDesigner.confirmStop')}
          cancelLabel={t('console.cancel')}
          busy={stopping.busy}
          onConfirm={() => void stopping.run({ params, body: { open: false, version: form.statusVersion } }).then(close, () => {})}
          onCancel={close}
        >
          <p>{t(audience === 'COLLECTION' ? 'formDesigner.stopCollectionEffect' : 'formDesigner.stopEffect')}</p>
          <FormError problem={stopping.problem} />
        </ConfirmPanel>
      )}
      {dialog === 'schedule' && (
        <Modal open title={scheduleLabel} footer={null} onCancel={close}>
          <ScheduleForm form={form} onClose={close} />
        </Modal>
      )}
      {dialog === 'share' && (
        <Modal open title={t('formDesigner.share')} footer={null} onCancel={close}>
          <ShareLink form={form} />
        </Modal>
      )}
    </>
  )
}

function ScheduleForm({ form, onClose }: { form: OfficeForm; onClose: () => void }): ReactElement {
  const t = useT()
  const params = useFormParams(form.id)
  const action = useAction(putFormStatus)
  const draft = useDraft(`schedule ${form.id}`, { closesOn: form.closesOn, isOpen: form.state === 'OPEN', version: form.statusVersion })
  return (
    <Form
      draft={draft}
      fields={{ closesOn: { type: 'day', label: t('formDesigner.optionalClosesOn') } }}
      action={action}
      submitLabel={t('formDesigner.saveDate')}
      onSend={({ closesOn, version }) => action.run({ params, body: { open: true, closesOn, version } })}
      conflictLabels={{ isOpen: t('formDesigner.isOpen') }}
      onDone={onClose}
      onLeave={onClose}
    />
  )
}

function ShareLink({ form: { id } }: { form: OfficeForm }): ReactElement {
  const t = useT()
  const url = location.origin + fillPath({ id, organisationId: null })
  return (
    <div className="stack">
      <QrCodeImage text={url} label={t('formDesigner.qrCode')} />
      <Typography.Text copyable>{url}</Typography.Text>
      <p className="quiet">{t('formDesigner.shareHint')}</p>
    </div>
  )
}
