/** The items of the go-live checklist. */
import type { ChecklistItem } from '#contract/administration/setup'
import { missingHolidayYears } from '#modules/directory/holidays'
import { type Context, isCurrentPostSql, type Node, type Services, sql } from '#platform'
import { countUnconfirmedDefaults } from '#modules/directory/provisions'
import { getServiceReadiness } from '#modules/public-services/services'
import { getSmsStatus } from '#modules/administration/sms'
import { branchKinds } from '#rules/branches'
import { rolesWith } from '#contract/roles'
import { describeBlockedWorkflows, isUnmanagedCommittee } from './workflows.ts'

type Rule = readonly [applies: boolean, state: ChecklistItem['state'], zh: string, en: string]

/** Builds a checklist item from the first gap that applies. If none applies, the item is done. */
function item(key: ChecklistItem['key'], done: ChecklistItem['detail'], ...gaps: Rule[]): ChecklistItem {
  const gap = gaps.find(([applies]) => applies)
  return gap === undefined ? { key, state: 'DONE', detail: done } : { key, state: gap[1], detail: { zh: gap[2], en: gap[3] } }
}

/** A floating members' organisation may be empty, because its members stay on their home rosters. */
async function checkRecords(ctx: Context): Promise<ChecklistItem[]> {
  const { below, branches, empty, unled, unmanaged, unplaced, members } = await ctx.get(sql<
    Record<'below' | 'branches' | 'empty' | 'unled' | 'unmanaged' | 'unplaced' | 'members', number>
  >`
    with branch as (select id, kind from organisations.organisation where dissolved_on is null and kind = any(${branchKinds}::text[])),
      roster as (select organisation_id, all_members as size from members.tally where all_members > 0)
    select (select count(*)::int from organisations.organisation where dissolved_on is null and parent_id is not null) as below,
      (select count(*)::int from branch) as branches, (select coalesce(sum(size), 0)::int from roster) as members,
      (select count(*)::int from branch b
        where kind <> 'FLOATING_ORG' and not exists (select from roster r where r.organisation_id = b.id)) as empty,
      (select count(*)::int from branch b
        where not exists (select from platform.post p where p.node_id = b.id and p.role = 'BRANCH_SECRETARY' and ${isCurrentPostSql})) as unled,
      (select count(*)::int from organisations.organisation o where ${isUnmanagedCommittee}) as unmanaged,
      (select count(*)::int from organisations.organisation
        where dissolved_on is null and area_code like '%000' and short_name ~ '(村|社区)党?(支部|总支部?|委)$') as unplaced`)
  return [
    item(
      'organisations',
      { zh: `已有下级党组织 ${below} 个，其中党支部 ${branches} 个。`, en: `Organisations: ${below}, of which branches: ${branches}.` },
      [branches === 0, 'MISSING', '暂无党支部，请导入党组织。', 'There is no branch yet. Import the organisations.'],
      [
        unplaced > 0,
        'ADVISED',
        `${unplaced} 个村（社区）党组织的行政区划未选到村（社区），请更正后重新导入。`,
        `Village or community organisations without their village as area: ${unplaced}. Correct the list and import it again.`,
      ],
    ),
    item(
      'members',
      { zh: `已有党员 ${members} 人。`, en: `Members: ${members}.` },
      [members === 0, 'MISSING', '暂无党员，请导入党员名册。', 'There is no member yet. Import the roster.'],
      [
        empty > 0,
        'ADVISED',
        `已有党员 ${members} 人，还有 ${empty} 个党支部暂无党员。`,
        `Members: ${members}. Branches without members: ${empty}.`,
      ],
    ),
    item(
      'posts',
      { zh: '各党支部均有书记账号。', en: 'Every branch has a secretary.' },
      [
        unled === branches,
        'MISSING',
        '暂无支部书记账号。导入名册后，请安全管理员在“批量授岗”中审批。',
        'No branch has a secretary. After the roster import, the security administrator approves the role batch.',
      ],
      [unled > 0, 'ADVISED', `还有 ${unled} 个党支部没有书记账号。`, `Branches without a secretary: ${unled}.`],
      [
        unmanaged > 0,
        'ADVISED',
        `还有 ${unmanaged} 个党（工）委没有党委管理员，请导入岗位表。`,
        `Committees without an administrator: ${unmanaged}. Import a list of roles.`,
      ],
    ),
  ]
}

async function checkServices(ctx: Context, top: Node): Promise<ChecklistItem[]> {
  const { agencies, staffedAgencies: staffed, items, ...ready } = await getServiceReadiness(ctx)
  const hasBounds = top.county.endsWith('0000') || (await ctx.find(sql`select from agencies.served_bounds limit 1`)) !== undefined
  return [
    item(
      'agencies',
      { zh: `${agencies} 个机构中，${staffed} 个已有工作人员。`, en: `Agencies with staff: ${staffed} of ${agencies}.` },
      // A sector committee need not serve residents.
      [
        staffed === 0,
        top.kind === 'LOCAL_COMMITTEE' ? 'MISSING' : 'ADVISED',
        '各机构均无工作人员，办件和随手拍无人受理。',
        'No agency has staff, so no case or report is handled.',
      ],
      [
        !ready.reportsHaveReceiver || !ready.applicationsHaveReceiver,
        'ADVISED',
        '部分地区的办件或随手拍无人受理，请为政务服务管理局添加工作人员。',
        'Some cases or reports have no receiver. Add staff to the government services bureau.',
      ],
      [
        !hasBounds,
        'ADVISED',
        '随手拍的定位范围仍是全省，请在“机构管理 › 服务范围”中填写本地经纬度。',
        'Reports may still be located anywhere in the province. Enter the coordinates of the served area.',
      ],
    ),
    item('catalogue', { zh: `在用事项 ${items} 项。`, en: `Items in use: ${items}.` }, [
      !ready.catalogueConfirmed,
      'ADVISED',
      `在用事项 ${items} 项，含平台自带的事项。请在“事项管理”中核对后点“确认目录”。`,
      `Items in use, built-in ones included: ${items}. Review them and confirm the catalogue.`,
    ]),
  ]
}

/** These gaps stop single workflows and not the whole platform, so they are never MISSING. */
async function checkStaffing(ctx: Context, top: Node): Promise<ChecklistItem[]> {
  const blocked = await describeBlockedWorkflows(ctx, top)
  const { branches, withoutClerk } = await ctx.get(sql<{ branches: number; withoutClerk: number }>`
    select count(*)::int as branches, count(*) filter (where not exists (
      select from dues.book b join platform.post p on p.node_id = b.organisation_id and p.account_id = any(b.clerks)
      where b.county = o.county and b.organisation_id = o.id and p.role = any(${rolesWith('keep:dues')}::text[]) and ${isCurrentPostSql}))::int as without_clerk
    from organisations.organisation o where dissolved_on is null and kind in ('BRANCH', 'JOINT_BRANCH')`)
  return [
    item('workflows', { zh: '本级各项审核、审批均有人办理。', en: 'Every review and approval at this level has staff.' }, [
      blocked.zh !== '',
      'ADVISED',
      blocked.zh,
      blocked.en,
    ]),
    item(
      'duesClerks',
      { zh: '各党支部均已设置党费管理员。', en: 'Every branch has a dues clerk.' },
      [branches === 0, 'ADVISED', '导入党支部后，由各支部设置党费管理员。', 'Each branch assigns a dues clerk after it is imported.'],
      [
        withoutClerk > 0,
        'ADVISED',
        `${withoutClerk} 个党支部未设置党费管理员，无法登记党费或导入银行流水。请支部书记在“党费收缴”中设置。`,
        `Branches that cannot record dues or import bank statements: ${withoutClerk}. Their secretaries must assign a dues clerk.`,
      ],
    ),
  ]
}

/** Lists the checklist items. @param roles the roles of today's administrators of the top organisation */
export async function listChecks(ctx: Context, services: Services, top: Node, roles: readonly string[]): Promise<ChecklistItem[]> {
  const sms = await getSmsStatus(ctx, services)
  const { withoutCode } = await ctx.get(sql<{ withoutCode: number }>`
    select count(distinct a.id)::int as without_code from platform.post p join platform.account a on a.id = p.account_id
    where not ${sms.configured}::boolean and p.role <> 'MEMBER' and ${isCurrentPostSql} and a.password_hash is null
      and not exists (select from activation.code c where c.person_id = coalesce(a.subject_id, a.id) and c.expires_at > platform.now())`)
  const years = missingHolidayYears(ctx)
  const defaults = await countUnconfirmedDefaults(ctx, top)
  return [
    item(
      'administrators',
      { zh: '管理员已配齐。', en: 'All administrators are appointed.' },
      [
        !roles.includes('ORG_DEPARTMENT') || !roles.includes('SECURITY_ADMIN'),
        'MISSING',
        '须有组织部管理员和安全管理员各一名。',
        'An organisation department administrator and a security administrator are required.',
      ],
      [!roles.includes('AUDITOR'), 'ADVISED', '尚未设置审计管理员。', 'There is no auditor yet.'],
    ),
    item(
      'sms',
      { zh: '短信已配置，测试短信发送成功。', en: 'SMS is configured and the test message was accepted.' },
      [
        withoutCode > 0,
        'MISSING',
        `${withoutCode} 名任职人员还无法登录。请配置短信，或为其打印激活码。`,
        `Staff who cannot sign in yet: ${withoutCode}. Configure SMS, or print activation codes.`,
      ],
      [
        !sms.configured,
        'ADVISED',
        '尚未配置短信，党员和工作人员用激活码和密码登录，群众暂不能注册。',
        'SMS is not configured; members and staff use activation codes and passwords, and residents cannot register.',
      ],
      [!sms.lastTestAccepted, 'ADVISED', '短信已配置，请发送一条测试短信。', 'SMS is configured. Send a test message.'],
    ),
    ...(await checkRecords(ctx)),
    ...(await checkServices(ctx, top)),
    ...(await checkStaffing(ctx, top)),
    item('holidays', { zh: '节假日安排已录入。', en: 'The holidays are entered.' }, [
      years.length > 0,
      'ADVISED',
      `缺少 ${years.join('、')} 年的节假日安排。`,
      `The holidays of ${years.join(' and ')} are missing.`,
    ]),
    item('rules', { zh: '规则默认值均已确认。', en: 'All rule defaults are confirmed.' }, [
      defaults > 0,
      'ADVISED',
      `有 ${defaults} 项规则使用默认值，请确认或改为本地标准。`,
      `Rule defaults to confirm or replace: ${defaults}.`,
    ]),
  ]
}
