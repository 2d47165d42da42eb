/** Which tables leave with an archive, which of their rows, and which of them a higher installation takes in. */

/** By schema. A new table follows its schema, unless it is named below. */
export const importedSchemas: Readonly<Record<string, string>> = {
  areas: '行政区划',
  organisations: '党组织',
  agencies: '办事机构',
  provisions: '地方规定',
  persons: '办事群众',
  platform: '账号、岗位和附件',
  registers: '基础台账',
  members: '党员',
  meetings: '会议活动',
  reviews: '民主评议',
  floating: '流动党员',
  study: '学时',
  statistics: '党内统计',
  dues: '党费',
  admission: '发展党员',
  transfers: '组织关系转接',
  cases: '办件',
  certificates: '证照',
  reports: '随手拍',
  ratings: '好差评',
  stations: '预约排队',
  exhibition: '参观预约',
  training: '培训',
  questionbank: '题库',
  incidents: '值班事件',
  roster: '值班表',
}

/** Schemas and tables that are exported, but not imported. */
export const archiveOnly: Readonly<Record<string, string>> = {
  announcements: '通知公告',
  assessments: '年度考核',
  boards: '大屏',
  forms: '自定义表单',
  jurisdictions: '应急状态',
  knowledge: '政策问答',
  library: '音视频',
  live: '直播',
  maps: '地图',
  news: '新闻',
  partners: '对接系统',
  payments: '支付对账',
  plans: '年度计划',
  privacy: '个人信息申请',
  quality: '数据质量',
  reporting: '报表',
  rooms: '视频通话',
  services: '事项目录',
  terminals: '电视终端',
  warnings: '预警',
  'agencies.served_bounds': '服务范围',
  'analytics.analysis': '自助分析',
  'duties.reminder': '督办提醒',
  'exhibition.hall': '网上展馆',
  'floating.door_check': '活动证',
  'floating.pass': '活动证',
  'holidays.schedule': '节假日',
  'incidents.alert': '预警',
  'papers.yearbook': '年度档案',
  'platform.agreement': '双人审批',
  'platform.audit': '审计记录',
  'statistics.national': '名册核对',
  'study.assignment': '学习资料',
  'study.document': '学习资料',
  'study.pack': '学习资料',
  'study.progress': '学习资料',
  'study.question': '学习资料',
  'sync.conflict': '离线冲突',
}

/** Schemas and tables that never leave, by reason. */
const exclusions: Readonly<Record<string, string>> = {
  'keys, credentials or sign-in state': `activation integrations boards.pairing terminals.pairing floating.copy floating.issuer_key
    analytics.api_key papers.feed payments.merchant rooms.invitation platform.session platform.external_identity platform.one_time_code
    platform.sign_in_policy platform.second_factor platform.phone_key platform.recovery_code platform.factor_challenge
    platform.push_subscription platform.trusted_key platform.withdrawal platform.blob platform.file_key`,
  'keys that await approval': 'payments.pending_keys',
  'could break a secret ballot; the totals are exported': 'reviews.box reviews.voter reviews.keeper assessments.voter',
  'a reporter’s identity is disclosed only with two-person approval': 'reports.reporter',
  'private to one user': `assessments.note assessments.pad news.favourite platform.notification platform.expired_notification
    platform.notification_choice platform.text_message`,
  'computed from the exported records': `analytics duties overview staffing statistics.count study.learned training.computation training.need
    cases.calendar platform.event platform.file_hold persons.death persons.deceased persons.follow_up
    dues.total dues.counted dues.stale elections.missing_counter`,
  'temporary data; its results are exported': `identity imports sync papers library.upload_part live.segment partners.delivery
    exhibition.kiosk_step announcements.delivery platform.idempotent_request`,
  'settings or operating state of the installation': `cascades exchange setup sms status provisions.confirmation platform.attempt platform.daily_quota
    platform.job_failure platform.outgoing platform.pending_key platform.projection platform.rekeyed platform.video_room platform.video_stay
    platform.witness_end platform.syslog_cursor platform.backfill platform.consequence privacy.erasure site knowledge.confirmation`,
}

/** @param name a table or a schema */
export const findExclusionReason = (name: string): string | undefined =>
  Object.entries(exclusions).find(([, names]) => names.split(/\s+/).includes(name))?.[0]

/** Secrets and operating state in exported tables. Keyed lookup hashes are left out too; the table declarations name them. */
export const omittedColumns: Readonly<Record<string, readonly string[]>> = {
  'cases.case': ['key_sealed', 'secret_sealed'],
  'cases.slip': ['secret_sealed'],
  'forms.form': ['ticket'],
  'live.broadcast': ['stream_key_hash'],
  'maps.base': ['address_sealed'],
  'partners.partner': ['key_hash', 'signing_sealed', 'webhook'],
  'platform.account': ['password_hash', 'must_change_password', 'password_accepted_at', 'accepted_password_hashes', 'is_deceased'],
  'platform.agreement': ['asked_sealed', 'hash', 'matter'],
  'platform.file': ['sweep_after'],
  'ratings.rating': ['secret_hash'],
}

/** The first of these columns that a table has selects its rows, as a member of a set of `subtreeSetsSql`. */
export const ownerColumns: readonly (readonly [column: string, set: string])[] = [
  ['organisation_id', 'own_nodes'],
  ['case_id', 'own_cases'],
  ['class_id', 'own_cases'],
  ['node_id', 'own_nodes'],
  ['station_id', 'own_nodes'],
  ['committee_id', 'own_nodes'],
  ['member_id', 'own_members'],
  ['area_code', 'own_areas'],
  ['unit_id', 'own_nodes'],
  ['agency_id', 'own_nodes'],
]

/** The top organisation takes all rows, except of these tables: an installation also holds areas, and maybe agencies, that it does not serve. */
export const alwaysFiltered: ReadonlySet<string> = new Set([
  'areas.area',
  'agencies.agency',
  'agencies.charge',
  'registers.entry',
  'platform.post',
])

const isOwnCase = 'id in (table own_cases)'
const isOwnCounty = `county || '000000' in (table own_areas)`
const ofOwnMerchant = 'merchant_id in (select id from payments.merchant where committee_id in (table own_nodes))'

/** SQL conditions for tables whose rows neither an owner column nor a foreign key selects. */
export const rowFilters: Readonly<Record<string, string>> = {
  'agencies.agency': 'id in (table own_nodes)',
  'areas.area': 'code in (table own_areas)',
  'cases.case': isOwnCase,
  'holidays.schedule': 'true',
  'incidents.incident': 'area_code in (table own_areas)',
  'members.affiliation': `organisation_id in (table own_nodes)
    and (county, member_id) in (select county, id from members.member where organisation_id in (table own_nodes))`,
  'members.merge': 'duplicate_id in (table own_members)',
  'organisations.organisation': 'id in (table own_nodes)',
  'partners.order': 'case_id in (table own_cases)',
  'payments.bill': ofOwnMerchant,
  'payments.difference': ofOwnMerchant,
  'payments.payment': 'order_id in (select id from dues.order where organisation_id in (table own_nodes))',
  'payments.refund': ofOwnMerchant,
  'payments.statement_line': 'entry_id in (select id from dues.entry where organisation_id in (table own_nodes))',
  'persons.person': 'id in (table own_applicants union select person_id from platform.account where id in (table own_accounts))',
  'platform.account': 'id in (table own_accounts)',
  'platform.audit': `post_node_id in (table own_nodes)
    or subject_id in (select id from meetings.gathering where organisation_id in (table own_nodes))`,
  'platform.post': 'node_id in (table own_nodes)',
  'provisions.provision': isOwnCounty,
  'ratings.rating': isOwnCase,
  'reports.book': isOwnCounty,
  'reports.report': isOwnCase,
  'roster.assignee': 'shift_id in (select id from registers.entry where organisation_id in (table own_nodes))',
  'services.version': 'true',
  'study.document':
    'exists (select from study.pack p where p.organisation_id in (table own_nodes) and strpos(p.parts::text, file_id::text) > 0)',
  'terminals.film': `id in (select film_id from terminals.slot where organisation_id in (table own_nodes)
    union select film_id from terminals.play p join terminals.terminal e on e.id = p.terminal_id where e.organisation_id in (table own_nodes))`,
  'terminals.play': 'terminal_id in (select id from terminals.terminal where organisation_id in (table own_nodes))',
  'training.class': isOwnCase,
  'transfers.transfer': isOwnCase,
}
