/**
 * Reveals a member's identity and phone numbers. The purpose is audited, and the member can read it. Editing needs the numbers, so it also
 * asks for a purpose first.
 */
import { Button } from 'antd'
import { useState } from 'react'
import { revealIdentity } from '#contract/directory/members'
import { useT } from '../../../shared/i18n.ts'
import { useAction } from '../../../shared/query.ts'
import { DescriptionList } from '../../ui/list/DescriptionList.tsx'
import type { RevealedNumbers } from './input.ts'
import { Form } from '../../ui/field/Form.tsx'
import { useDraft } from '../../../shared/form/draft.ts'
import type { Member } from './member.ts'

interface RevealIdentityProps {
  member: Member
  /** Undefined if the post has no write permission. */
  onEdit: ((numbers: RevealedNumbers) => void) | undefined
}

export function RevealIdentity({ member, onEdit }: RevealIdentityProps) {
  const t = useT()
  const revealing = useAction(revealIdentity)
  const [numbers, setNumbers] = useState<RevealedNumbers | null>(null)
  const [intent, setIntent] = useState<'look' | 'edit' | null>(null)
  const draft = useDraft(`reveal.${member.id}`, { purpose: '' })
  const { purpose } = draft.value

  function promptForPurpose(nextIntent: 'look' | 'edit') {
    if (nextIntent === 'edit' && numbers !== null) return onEdit?.(numbers)
    draft.set({ purpose: nextIntent === 'edit' ? t('console.reveal.editPurpose') : '' })
    setIntent(nextIntent)
  }

  return (
    <section className="reveal" aria-label={t('console.reveal.title')}>
      {numbers !== null && (
        <DescriptionList
          facts={[
            [t('console.member.identity'), numbers.identityNumber],
            [t('console.member.phone'), numbers.phone],
          ]}
        />
      )}
      {intent === null ? (
        <div className="buttons">
          {numbers === null ? (
            <Button onClick={() => promptForPurpose('look')}>{t('console.reveal.open')}</Button>
          ) : (
            <Button onClick={() => setNumbers(null)}>{t('console.reveal.hide')}</Button>
          )}
          {onEdit && (
            <Button type="primary" onClick={() => promptForPurpose('edit')}>
              {t('console.member.edit')}
            </Button>
          )}
        </div>
      ) : (
        <Form
          draft={draft}
          fields={{
            purpose: {
              type: 'text',
              label: t('console.reveal.purpose'),
              hint: t(intent === 'edit' ? 'console.reveal.editHint' : 'console.reveal.hint'),
              longest: 100,
              wide: true,
            },
          }}
          ready={purpose.trim() !== ''}
          action={revealing}
          onSend={() => revealing.run({ params: { organisationId: member.organisationId, memberId: member.id }, purpose: purpose.trim() })}
          onDone={(found) => {
            if (intent === 'edit') onEdit?.(found)
            else setNumbers(found)
            setIntent(null)
          }}
          submitLabel={t(intent === 'edit' ? 'console.reveal.goOn' : 'console.reveal.show')}
          onLeave={() => setIntent(null)}
        />
      )}
    </section>
  )
}
