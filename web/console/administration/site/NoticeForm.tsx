import { Button } from 'antd'
import type { ReactElement } from 'react'
import { putSiteNotice, siteNoticeKinds, withdrawSiteNotice } from '#contract/administration/site'
import type { BodyOf } from '#contract/operation'
import { addDays } from '#rules'
import { dayOf, formatDateTime, momentAt } from '../../../shared/dates.ts'
import { useLanguage, useT } from '../../../shared/i18n.ts'
import { useAction } from '../../../shared/query.ts'
import { useDraft } from '../../../shared/form/draft.ts'
import { FormError } from '../../ui/field/FormError.tsx'
import { Form } from '../../ui/field/Form.tsx'
import { MomentField } from '../../ui/field/MomentField.tsx'

type Notice = Omit<BodyOf<typeof putSiteNotice>, 'version'>

interface NoticeFormProps {
  params: { organisationId: string }
  notice: Notice | null
  version: number
  onSaved: () => void
}

function newNotice(): Notice {
  const tomorrow = addDays(dayOf(new Date()), 1)
  return { kind: 'MAINTENANCE', text: '', startsAt: momentAt(tomorrow, '22:00'), endsAt: momentAt(tomorrow, '23:00') }
}

/** Publishes, replaces or withdraws the maintenance or shutdown notice. */
export function NoticeForm({ params, notice, version, onSaved }: NoticeFormProps): ReactElement {
  const t = useT()
  const language = useLanguage()
  const format = (moment: string | null) => (moment === null ? '' : formatDateTime(moment, language))
  const draft = useDraft('site.notice', { ...(notice ?? newNotice()), version })
  const publishing = useAction(putSiteNotice)
  const withdrawing = useAction(withdrawSiteNotice)
  const { kind, startsAt, endsAt } = draft.value
  const hasEnd = kind === 'MAINTENANCE'
  return (
    <Form
      label={t('site.notice')}
      draft={draft}
      fields={{
        kind: { type: 'one of', options: siteNoticeKinds, label: t('site.kind'), wide: true },
        startsAt: {
          type: 'own',
          label: t('site.startsAt'),
          field: <MomentField value={startsAt} onMoment={(moment) => draft.change({ startsAt: moment })} />,
        },
        endsAt: hasEnd && {
          type: 'own',
          label: t('site.endsAt'),
          field: <MomentField value={endsAt ?? startsAt} onMoment={(moment) => draft.change({ endsAt: moment })} />,
        },
        text: { type: 'text', longest: 200, lines: 3, wide: true, label: t('site.text'), hint: t('site.textHint') },
      }}
      conflictLabels={{ startsAt: { label: t('site.startsAt'), format }, endsAt: { label: t('site.endsAt'), format } }}
      action={publishing}
      onSend={(answers) => publishing.run({ params, body: { ...answers, endsAt: hasEnd ? endsAt : null } })}
      onDone={onSaved}
      submitLabel={t('site.publish')}
      renderMore={() =>
        notice !== null && (
          <Button loading={withdrawing.busy} onClick={() => void withdrawing.run({ params }).then(onSaved, () => {})}>
            {t('site.withdraw')}
          </Button>
        )
      }
    >
      <FormError problem={withdrawing.problem} />
    </Form>
  )
}
