/** What the schema does not say: the Chinese name of each table, and the kind of office that owns its content. */
import type { LocalizedText } from '#platform'

const owners = {
  party: { zh: '组织部门', en: 'Organisation department' },
  education: { zh: '党员教育中心', en: 'Member education centre' },
  services: { zh: '政务服务管理部门', en: 'Public services administration' },
  governance: { zh: '城市管理和基层治理部门', en: 'Local governance office' },
  operator: { zh: '平台运维单位', en: 'Platform operator' },
}

/** For each database schema: its owner, its name, and its tables as `table=名称`. A table that is not listed is named after its schema. */
const schemas: Record<string, [owner: keyof typeof owners, name: string, tables: string]> = {
  areas: ['operator', '行政区划', 'area=行政区划'],
  organisations: [
    'party',
    '党组织',
    'organisation=党组织 affiliation=党组织隶属关系 change=党组织设置与调整 exception=规则例外 go_live=上线日期 term=班子届次',
  ],
  agencies: ['services', '办事机构', 'agency=办事机构 charge=机构职责 served_bounds=服务区域范围'],
  provisions: ['party', '制度规则', 'provision=本级规则 confirmation=规则确认记录'],
  cascades: ['operator', '组织调整联动', 'pending=待复查的调整'],
  holidays: ['operator', '节假日', 'schedule=节假日安排'],
  persons: ['operator', '自然人', 'person=自然人 death=去世记录 deceased=去世人员的档案和账号 follow_up=去世后待处理的记录'],
  registers: ['services', '基础台账', 'entry=基础台账'],
  maps: ['governance', '地图', 'base=底图设置 boundary=区域边界'],
  members: [
    'party',
    '党员',
    'member=党员基本信息 affiliation=党员组织关系 change=党员变动记录 voided_change=已撤销的党员变动 merge=党员信息合并记录 rest=表决权暂停记录 tally=支部党员人数',
  ],
  exchange: [
    'operator',
    '内外网交换',
    'held=待处理交换数据 incoming=已接收交换数据 journal=交换日志 link=交换通道 notice=交换公示 notice_shown=交换公示发布记录 outgoing=待发送交换数据 package=交换数据包 roster_due=待同步名册',
  ],
  staffing: ['operator', '缺岗提醒', 'vacancy=待补岗位'],
  cases: [
    'services',
    '办件',
    'case=办件 calendar=工作日历版本 concerned=办件当事人 entry=办理记录 lease=窗口离线号段 packed=已归档办理记录 slip=受理回执 turn=办理环节',
  ],
  certificates: ['services', '证照', 'edition=证照版本'],
  services: [
    'services',
    '服务事项',
    'version=服务事项版本 catalogue_confirmation=事项目录确认记录 past_sheet=历史办件导入批次 standard=待遇和缴费标准',
  ],
  reports: ['governance', '随手拍', 'report=随手拍事件 book=派单规则 reporter=反映人信息 token=事件查询码'],
  partners: ['governance', '对接系统', 'partner=对接系统 delivery=消息推送记录 order=热线工单'],
  stations: ['services', '服务站点', 'day=站点每日排队 ticket=排队号'],
  rooms: [
    'operator',
    '视频会议',
    'room=视频会议室 callee=会商单位 invitation=入会邀请 message=会议消息 picture=会议截图 recording=会议录制 ring=呼叫记录 seat=参会席位 span=入会时段',
  ],
  library: [
    'education',
    '媒资库',
    'asset=媒体资源 audio_track=配音音轨 caption=字幕 comment=审片意见 film=教育片 hold=资源引用 rendition=转码文件 upload_part=上传分片',
  ],
  news: [
    'education',
    '资讯',
    'article=资讯稿件 channel=资讯栏目 favourite=资讯收藏 placement=栏目编排 publication=已发布资讯 revision=稿件版本 submission=向上级投稿',
  ],
  live: ['education', '直播', 'broadcast=直播 segment=直播分片'],
  boards: ['governance', '大屏', 'wall=大屏 pairing=大屏配对'],
  terminals: ['education', '播放终端', 'terminal=播放终端 film=终端影片 pairing=终端配对 play=播放记录 slot=节目单'],
  meetings: [
    'party',
    '组织生活',
    'gathering=会议和活动 segment=会议类型 attendance=参会记录 amendment=会议记录更正 contribution=远程参学发言 exemption=免于参加登记 signature=会议记录签名',
  ],
  questionbank: ['education', '题库', 'question=试题 revision=试题版本'],
  study: [
    'education',
    '学习',
    'pack=课程 assignment=学习任务 collective=集体学习计划 completion=课程完成记录 document=课件 learned=集体学习学时 imported_hours=导入的学时 progress=个人学习进度 question=学习提问',
  ],
  reviews: [
    'party',
    '民主评议',
    'review=民主评议 amendment=评议结果更正 box=评议投票 keeper=监票人 oath=重温誓词记录 person=党员评议结果 talk=谈心谈话 voter=评议投票人',
  ],
  announcements: ['party', '通知公告', 'announcement=通知 recipient=接收组织 receipt=签收记录 delivery=发送进度'],
  knowledge: ['party', '政策问答', 'document=政策文件和问答 passage=条文 question=提问 confirmation=内置问答审定'],
  forms: ['party', '自定义表单', 'form=表单 version=表单版本 reply=填写记录 reminder=报送提醒'],
  duties: ['party', '组织生活督办', 'duty=应办事项 reminder=督办提醒 outlook=应办事项复核日期 last_year=上年度应办事项'],
  floating: [
    'party',
    '流动党员',
    'registration=外出登记 entry=流动党员办理记录 pass=电子活动证 copy=活动证副本 door_check=活动证核验记录 host_place=报到地点 issuer_key=活动证签发密钥 letter_count=介绍信编号 open_gathering=开放活动 opinion=流入地鉴定意见 participation=流动期间活动记录',
  ],
  plans: ['party', '年度计划', 'adoption=年度计划采用情况 kit=学习资料包 market_days=赶集日 offer=上级年度计划 series=定期活动安排'],
  papers: ['party', '文书', 'feed=日历订阅 export=导出任务 yearbook=年度档案'],
  statistics: ['party', '党内统计', 'closed=已锁定年度 count=年度统计结果 national=全国系统名册 person=年末党员名单'],
  dues: [
    'party',
    '党费',
    'entry=党费收支明细 assessment=党费核定 book=党费账户 gap_decision=往期欠交处理 paper_payment=线下已交党费 letter=转接党费信息 opening=期初党费信息 order=网上交费订单 publication=党费公示 total=党费月度汇总 counted=党费汇总进度 stale=待重算的党费汇总',
  ],
  admission: ['party', '发展党员', 'way=发展党员档案 book=入党志愿书 quota=发展党员计划'],
  elections: ['party', '换届选举', 'missing_counter=未登记计票人的选举'],
  transfers: ['party', '组织关系转接', 'transfer=组织关系转接'],
  assessments: [
    'party',
    '年终考核',
    'assessment=考核方案 acceptance=考核结果确认 appeal=考核申诉 appraisal=述职评议 comment=专家点评 conflict=专家回避 draw=考核抽签 edition=指标体系版本 expert=考核专家 finding=考核问题 mending=考核整改 note=考核说明 opening=佐证材料查阅记录 pad=专家笔记 plan=考核日程 result=考核结果 score=考核评分 seat=考核组成员 secretary=书记述职 session=考核场次 step=考核流程记录 vacancy=考核组缺额 voter=评议投票人',
  ],
  sync: ['operator', '离线同步', 'act=离线操作回执 change=同步变更 conflict=同步冲突 package=离线数据包 revision=同步版本'],
  overview: [
    'operator',
    '总览',
    'own=单位计数 rollup=逐级汇总计数 place=汇总关系 drift=汇总校正记录 happening=实时动态 happening_at=实时动态索引',
  ],
  ratings: ['services', '好差评', 'rating=好差评'],
  identity: ['operator', '账号与岗位', 'post_batch=岗位授权批次 post_proposal=岗位授权申请 demo_history=演示数据进度 demo_person=演示账号'],
  training: [
    'education',
    '培训',
    'class=培训班设置 attempt=考试答卷 attendance=培训签到 computation=培训需求计算进度 exam=考试 feedback=培训评价 lesson=课表 need=培训需求 plan_item=培训计划 respondent=已评价学员',
  ],
  exhibition: ['education', '展厅', 'hall=网上展厅 booking=参观预约 kiosk_step=触摸屏控制'],
  sms: ['operator', '短信', 'message=短信记录 link=短信链接 setting=短信设置'],
  integrations: [
    'operator',
    '第三方接入',
    'setting=接入设置 attempt=授权请求 download=临时下载文件 sms_fallback=短信补发上限 verification_file=域名校验文件 served_pdf=可下载文件摘要',
  ],
  payments: [
    'party',
    '党费支付',
    'merchant=支付商户 refund=退款 pending_keys=待复核商户密钥 payment=支付订单 bill=每日账单 difference=对账差异 statement_line=已入账流水',
  ],
  site: ['operator', '网站信息', 'settings=网站设置'],
  privacy: ['operator', '个人信息权利', 'request=个人信息申请 erasure=删除记录'],
  activation: ['operator', '账号激活', 'code=激活码 reset=密码重置'],
  imports: ['operator', '数据导入', 'import=导入任务 chunk=导入数据 source=导入文件 comparison=名册比对结果'],
  setup: ['operator', '初始化', 'installation=平台初始化信息'],
  status: ['operator', '系统状态', 'backup=备份记录'],
  analytics: [
    'party',
    '大数据中心',
    'analysis=已保存的分析 pin=看板和大屏固定项 api_key=数据共享密钥 dataset=分析数据集 partition=分析数据文件 stale=待刷新数据',
  ],
  quality: ['party', '数据质量', 'finding=数据质量问题'],
  reporting: ['party', '智能报表', 'form=报表模板 request=填报任务 reply=填报数据'],
  jurisdictions: ['governance', '应急状态', 'emergency=应急状态记录 emergency_request=应急状态申请'],
  roster: ['governance', '值班表', 'assignee=班次关联账号'],
  incidents: [
    'services',
    '事件调度',
    'incident=事件 description=事件描述 assignment=指派任务 entry=处置记录 recipient=通报对象 alert=对接系统预警 plan=应急预案 instruction=督办',
  ],
  warnings: ['governance', '预警管理', 'rule=预警规则 warning=预警记录'],
  platform: [
    'operator',
    '平台基础',
    'account=账号 consequence=变动的连带影响 external_identity=绑定的第三方账号 post=岗位 session=登录会话 sign_in_policy=登录策略 second_factor=两步验证方式 phone_key=简易登录绑定的手机 recovery_code=恢复码 factor_challenge=待完成的两步验证 audit=审计日志 event=业务事件 expired_notification=过期通知标识 agreement=双人复核 attempt=频率限制 idempotent_request=防重复提交记录 daily_quota=每日查阅额度 blob=文件内容 file_key=文件密钥 pending_key=待清理文件 file_hold=文件引用 backfill=数据补齐任务 video_room=视频房间状态 video_stay=视频在线连接 file=文件 job_failure=任务失败记录 notification=消息通知 notification_choice=通知设置 one_time_code=短信验证码 outgoing=待发短信 projection=数据同步进度 push_subscription=推送订阅 rekeyed=密钥轮换进度 text_message=短信通知 trusted_key=受信任的公钥 withdrawal=公钥撤销记录 witness_end=审计存证位置 syslog_cursor=审计外送位置',
  ],
}

/** @param table such as `members.member` */
export function tableLabel(table: string): LocalizedText {
  const [schema = '', name = ''] = table.split('.')
  const [, group = schema, tables = ''] = schemas[schema] ?? []
  const listed = tables.split(' ').find((entry) => entry.startsWith(`${name}=`))
  return { zh: listed?.split('=')[1] ?? `${group}：${name}`, en: `${schema}: ${name.replaceAll('_', ' ')}` }
}

export const ownerOf = (table: string): LocalizedText => owners[schemas[table.split('.')[0] ?? '']?.[0] ?? 'operator']
