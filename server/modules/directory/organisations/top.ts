/** The top organisation: the root of the tree, whose administrators configure the installation. */
import { holds } from '#contract/roles'
import { domainError, type Node, type Post } from '#platform'

/** @throws DomainError KIND_NOT_APPLICABLE when the node has a superior */
export function assertTopOrganisation(node: Pick<Node, 'parentId'>): void {
  if (node.parentId === null) return
  throw domainError(
    'KIND_NOT_APPLICABLE',
    '此项设置对全平台生效，请由最上级党组织的管理员办理。',
    'This setting applies to the whole installation. Ask an administrator of the top organisation.',
  )
}

/** Whether a post administers the whole installation. */
export const isTopAdministrator = ({ node, role }: Post): boolean => node.parentId === null && holds(role, 'manage:installation', true)
