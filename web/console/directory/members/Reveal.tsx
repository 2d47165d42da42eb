/**
 * Reveals a member's identity and phone numbers. The purpose is audited, and the member can read it. Editing needs the numbers, so it also
 * asks for a purpose first.
 */
import { Button } from 'antd'
import { useState } from 'react'
import { revealIdentity } from '#contract/directory/members'
import { useT } from '../../../shared/i18n.ts'
import { useAction } from '../../../shared/query.ts'
import { Facts } from '../../ui/list/Facts.tsx'
import type { Numbers } from './input.ts'
import { Form } from '../../ui/field/Form.tsx'
import { useDraft } from '../../ui/field/draft.ts'
import type { Member } from './member.ts'

interface RevealProps {
  member: Member
  /** Undefined if the post has no write permission. */
  onEdit: ((numbers: Numbers) => void) | undefined
}

export function Reveal({ member, onEdit }: RevealProps) {
  const t = useT()
  const revealing = useAction(revealIdentity)
  const [numbers, setNumbers] = useState<Numbers | null>(null)
  const [asking, setAsking] = useState<'look' | 'edit' | null>(null)
  const draft = useDraft(`reveal.${member.id}`, { purpose: '' })
  const { purpose } = draft.value

  function ask(what: 'look' | 'edit') {
    if (what === 'edit' && numbers !== null) return onEdit?.(numbers)
    draft.set({ purpose: what === 'edit' ? t('console.reveal.editPurpose') : '' })
    setAsking(what)
  }

  return (
    <section className="reveal" aria-label={t('console.reveal.title')}>
      {numbers !== null && (
        <Facts
          facts={[
            [t('console.member.identity'), numbers.identityNumber],
            [t('console.member.phone'), numbers.phone],
          ]}
        />
      )}
      {asking === null ? (
        <div className="buttons">
          {numbers === null ? (
            <Button onClick={() => ask('look')}>{t('console.reveal.open')}</Button>
          ) : (
            <Button onClick={() => setNumbers(null)}>{t('console.reveal.hide')}</Button>
          )}
          {onEdit && (
            <Button type="primary" onClick={() => ask('edit')}>
              {t('console.member.edit')}
            </Button>
          )}
        </div>
      ) : (
        <Form
          draft={draft}
          asks={{
            purpose: {
              type: 'text',
              label: t('console.reveal.purpose'),
              hint: t(asking === 'edit' ? 'console.reveal.editHint' : 'console.reveal.hint'),
              longest: 100,
              wide: true,
            },
          }}
          ready={purpose.trim() !== ''}
          action={revealing}
          onSend={() => revealing.run({ params: { organisationId: member.organisationId, memberId: member.id }, purpose: purpose.trim() })}
          onDone={(found) => {
            if (asking === 'edit') onEdit?.(found)
            else setNumbers(found)
            setAsking(null)
          }}
          act={t(asking === 'edit' ? 'console.reveal.goOn' : 'console.reveal.show')}
          onLeave={() => setAsking(null)}
        />
      )}
    </section>
  )
}
