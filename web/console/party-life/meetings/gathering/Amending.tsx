import { Button } from 'antd'
import { useState } from 'react'
import { amendGathering } from '#contract/party-life/record'
import { noAmendment, useAmending } from '../../../../shared/party-life/meetings/amending.ts'
import { type Gathering, useStep } from '../../../../shared/party-life/meetings/gathering.ts'
import { useT } from '../../../../shared/i18n.ts'
import { useDraft } from '../../../ui/field/draft.ts'
import { Form } from '../../../ui/field/Form.tsx'
import { useUndo } from '../../../ui/undo.tsx'

/** Adds an amendment (更正) to a confirmed record. The old text stays visible next to the new text. */
export function Amending({ gathering }: { gathering: Gathering }) {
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
  const toast = useUndo()
  const [blank] = useState(() => noAmendment(gathering))
  const draft = useDraft(`amendment.${gathering.id}`, blank)
  const { asks, isSame, body } = useAmending(gathering, draft)
  const amending = useStep(gathering)
  return (
    <Form
      draft={draft}
      asks={asks}
      ready={draft.value.reason.trim() !== '' && !isSame}
      action={amending}
      onSend={({ id }) => amending.run(amendGathering, { body }, { amendmentId: id })}
      onDone={() => {
        toast(t('console.amend.done'))
        onDone()
      }}
      act={t('shared.amend.act')}
      onLeave={onDone}
    />
  )
}
