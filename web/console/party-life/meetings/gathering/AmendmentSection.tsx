import { Button } from 'antd'
import { useState } from 'react'
import { amendGathering } from '#contract/party-life/record'
import { initialAmendment, useAmendmentForm } from '../../../../shared/party-life/meetings/amendmentForm.ts'
import { CorrectionPreview, isPossible } from '../../../../shared/form/CorrectionPreview.tsx'
import { type Gathering, useGatheringMutation } from '../../../../shared/party-life/meetings/gathering.ts'
import { useT } from '../../../../shared/i18n.ts'
import { useDraft } from '../../../../shared/form/draft.ts'
import { Form } from '../../../ui/field/Form.tsx'
import { useToast } from '../../../ui/toast.tsx'
import '../../../../shared/party-life/meetings/sharedTranslations.ts'

/** Adds an amendment (更正) to a confirmed record. The old text stays visible next to the new text. */
export function AmendmentSection({ gathering }: { gathering: Gathering }) {
  const t = useT()
  const [open, setOpen] = useState(false)
  return (
    <section aria-labelledby="amending">
      <h3 id="amending">{t('console.amend.title')}</h3>
      {open ? (
        <AmendForm gathering={gathering} onDone={() => setOpen(false)} />
      ) : (
        <>
          <p className="quiet">{t('shared.amend.consequence')}</p>
          <Button onClick={() => setOpen(true)}>{t('console.amend.open')}</Button>
        </>
      )}
    </section>
  )
}

function AmendForm({ gathering, onDone }: { gathering: Gathering; onDone: () => void }) {
  const t = useT()
  const toast = useToast()
  const [blank] = useState(() => initialAmendment(gathering))
  const draft = useDraft(`amendment.${gathering.id}`, blank)
  const { fields, isSame, preview, body } = useAmendmentForm(gathering, draft)
  const amending = useGatheringMutation(gathering)
  return (
    <Form
      draft={draft}
      fields={fields}
      ready={draft.value.reason.trim() !== '' && !isSame && isPossible(preview)}
      action={amending}
      onSend={({ id }) => amending.run(amendGathering, { body }, { amendmentId: id })}
      onDone={() => {
        toast(t('console.amend.done'))
        onDone()
      }}
      submitLabel={t('shared.amend.act')}
      onLeave={onDone}
    >
      <CorrectionPreview preview={preview} />
    </Form>
  )
}
