/**
 * Grants a post. A post with a scope wider than a branch needs a second approver; the form then names the approvers and links to the
 * request.
 */
import { Button } from 'antd'
import { grantPost } from '#contract/portal/posts'
import { type Role, roles } from '#contract/roles'
import { dynamicKey, useLocalize, useT } from '../../../../shared/i18n.ts'
import { useAction } from '../../../../shared/query.ts'
import { useDraft } from '../../../../shared/form/draft.ts'
import { Form } from '../../../ui/field/Form.tsx'
import { useToday } from '../../../ui/field/today.ts'
import { useToast } from '../../../ui/toast.tsx'
import type { PostAssignment } from './EndPost.tsx'

interface GrantValues {
  /** Id of a post that the person already holds here. Empty if the user types a name and phone number. */
  holderOf: string
  name: string
  phone: string
  role: Role | ''
  from: string | null
  until: string | null
}

type Holder = Pick<PostAssignment, 'id' | 'personName' | 'phoneMasked'>

interface GrantFormProps {
  place: { id: string; name: string }
  /** Existing posts at this organisation, whose holders can be selected. */
  people: readonly PostAssignment[]
  grantableRoles: readonly Role[]
  postId: string
  initialRole?: Role | undefined
  /** An ended post whose holder is selected at first. */
  formerHolder?: Holder | undefined
  onDone: () => void
  /** Starts another grant with a new id. */
  onAnother: () => void
}

export function GrantForm(props: GrantFormProps) {
  const { place, grantableRoles, postId, initialRole, formerHolder, onDone, onAnother } = props
  const people = formerHolder === undefined ? props.people : [formerHolder, ...props.people]
  const t = useT()
  const localize = useLocalize()
  const toast = useToast()
  const granting = useAction(grantPost)
  const draft = useDraft<GrantValues>(
    `post.${postId}`,
    { holderOf: formerHolder?.id ?? '', name: '', phone: '', role: initialRole ?? '', from: useToday(), until: null },
    ['phone'],
  )
  const { holderOf, role, from, phone } = draft.value
  const postIdByPerson = new Map(people.map((post) => [`${post.personName} ${post.phoneMasked}`, post.id]))
  const chosen = people.find(({ id }) => id === holderOf)
  const name = chosen?.personName ?? draft.value.name

  return (
    <Form
      draft={draft}
      fields={{
        holderOf: postIdByPerson.size > 0 && {
          type: 'one of',
          label: t('console.posts.who'),
          none: t('console.posts.typed'),
          options: [...postIdByPerson.values()],
          nameOf: (id) => [...postIdByPerson].find(([, postOf]) => postOf === id)?.[0] ?? '',
        },
        name: chosen === undefined && { type: 'text', label: t('console.posts.name'), longest: 40 },
        phone: chosen === undefined && { type: 'digits', label: t('console.posts.phone'), hint: t('console.posts.phoneOwn'), longest: 11 },
        role: {
          type: 'one of',
          label: t('console.posts.role'),
          hint: role === '' ? undefined : t('console.posts.then', { can: t(dynamicKey(`console.posts.can.${role}`)) }),
          none: t('console.posts.choose'),
          options: grantableRoles,
          nameOf: (each: Role) => localize(roles[each]),
        },
        from: { type: 'day', label: t('console.from') },
        until: { type: 'day', label: t('console.until'), hint: t('console.posts.untilHint') },
      }}
      ready={(chosen !== undefined || (name.trim() !== '' && phone.length === 11)) && role !== '' && from !== null}
      action={granting}
      onSend={async ({ until }) => {
        if (role === '' || from === null) return
        const holder = chosen ? { holderOf } : { name, phone, checkName: true }
        await granting.run({ params: { organisationId: place.id, postId }, body: { ...holder, role, from, until, version: undefined } })
      }}
      onDone={() => {
        if (role !== '') toast(t('console.posts.granted', { name, role: localize(roles[role]), place: place.name }))
        onDone()
      }}
      submitLabel={t('console.posts.grant')}
      onLeave={onDone}
      afterAsking={<Button onClick={onAnother}>{t('console.posts.another')}</Button>}
    />
  )
}
