/** Lists the posts at an organisation. The detail pane shows a post or grants a new one. */
import { useState } from 'react'
import { listPosts } from '#contract/portal/posts'
import { roleNames } from '#contract/roles'
import { newId } from '../../../../shared/device.ts'
import { useT } from '../../../../shared/i18n.ts'
import { usePagedOperation } from '../../../../shared/query.ts'
import { useSession } from '../../../../shared/session.tsx'
import { useUrlState } from '../../../ui/urls.ts'
import { ImportButton } from '../../../administration/imports/ImportButton.tsx'
import { pageTitle } from '../../../ui/navigation.ts'
import { usePostColumns } from './columns.tsx'
import { GrantForm } from './GrantForm.tsx'
import { PostOrganisationField } from './PostOrganisationField.tsx'
import { ListPage } from '../../../ui/list/ListPage.tsx'
import { PostPane } from './PostPane.tsx'

export function OrganisationPostsPage() {
  const t = useT()
  const { post } = useSession()
  const address = useUrlState()
  // A task links here with `new=yes` and the missing role, and may name its former `holder` as a post id and a name.
  const [linkedPostId] = useState(newId)
  const linkedRole = roleNames.find((role) => role === address.get('role'))
  const [holderId, ...holderName] = address.get('holder')?.split(' ') ?? []
  const formerHolder = holderId === undefined ? undefined : { id: holderId, personName: holderName.join(' '), phoneMasked: '' }
  const columns = usePostColumns('person')
  const organisationId = address.get('at') ?? post?.organisationId ?? ''
  const request = usePagedOperation(listPosts, { params: { organisationId }, query: { limit: 100 } })
  const rows = request.data?.items ?? []
  const organisation = { id: organisationId, name: request.data?.pages[0]?.organisationName ?? '' }
  return (
    <ListPage
      label={t(pageTitle('places'))}
      note={<PostOrganisationField value={organisation} onPlace={(at) => address.set({ at, post: undefined, new: undefined })} />}
      request={request}
      empty={t('console.posts.empty', { name: organisation.name })}
      columns={columns}
      idOf={(row) => row.id}
      renderActions={() => <ImportButton kind="posts" organisationId={organisationId} />}
      adds={{ words: t('console.posts.grant'), newId, disabled: request.data === undefined }}
      panes={{
        post(id, open) {
          const opened = rows.find((row) => row.id === id)
          return opened && { title: t('console.posts.one'), body: <PostPane post={opened} onEnded={() => open()} /> }
        },
        new: (postId, open) =>
          organisation.name !== '' && {
            title: t('console.posts.grantAt', { name: organisation.name }),
            body: (
              <GrantForm
                place={organisation}
                people={rows}
                grantableRoles={request.data?.pages[0]?.grantableRoles ?? []}
                postId={postId === 'yes' ? linkedPostId : postId}
                initialRole={postId === 'yes' ? linkedRole : undefined}
                formerHolder={postId === 'yes' ? formerHolder : undefined}
                onDone={() => open()}
                onAnother={() => open('new', newId())}
              />
            ),
          },
      }}
    />
  )
}
