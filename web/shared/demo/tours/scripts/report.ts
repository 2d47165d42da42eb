/** A resident reports dumped rubbish, the city clears it, and she confirms that. */
import { tourStarts } from '../../tourStarts.ts'
import { button, type Chapter, click, field, look } from '../steps.ts'
import afterPhoto from './after.webp?no-inline'
import beforePhoto from './before.webp?no-inline'

const [dispatcher, worker] = ['19900000072', '19900000074']
/** The field is in the first place only while the form has no photo. */
const firstPhoto = { css: '.shots li:first-child .from-album input' }
const areaField = field('reports.where.area')
const assign = { zh: '派单', en: 'Assign' }

export const report: Chapter[] = [
  {
    ...tourStarts.report,
    steps: [
      look(
        '.shots',
        '您是社区居民，看到桥头有一堆垃圾。照片和问题描述已填入示例。',
        'You are a resident, and see rubbish by the bridge. The tour has entered a photo and a description.',
        {
          examples: [
            { field: firstPhoto, value: beforePhoto },
            { field: field('reports.what'), value: '桥头的垃圾三天没人收，很臭' },
            { field: field('reports.where.address'), value: '桃花溪桥头' },
          ],
        },
      ),
      click(
        button('mobile.floating.area.other'),
        '手机记住了上次的地点，本次重新选择。',
        'The phone remembers your last place. Choose again.',
        { isOptional: true },
      ),
      look(areaField, '输入村或社区的名称即可搜索。', 'Search for your village or community by name.', {
        examples: [{ field: areaField, value: '彝人古镇', replaces: true }],
      }),
      click('.floating-finds button', '选择彝人古镇社区。', 'Choose Yiren Old Town.'),
      click(
        button('reports.send', '.foot'),
        '问题类别已自动识别。提交，可以不留姓名。',
        'The category is found for you. Submit; no name is needed.',
      ),
      click(button('reports.different'), '附近有相似问题，您反映的是另一处。', 'There is a similar report nearby, but yours is another.', {
        isOptional: true,
      }),
      look('.stands[data-id]', '已提交，办理进度随时可查。', 'It is sent, and you can follow its progress here.', {
        remember: (status) => status.dataset['id'] ?? '',
      }),
    ],
  },
  {
    phone: dispatcher,
    path: '/console/reports?report={record}',
    steps: [
      click(
        button(assign, '[data-report-state=NEW] > .buttons'),
        '您是派单员。核对照片后派单。',
        'You are the dispatcher. Check the photo, and assign the report.',
      ),
      click(button(assign, 'form'), '按规则派给城市管理局。', 'The rules send it to the urban management bureau.'),
      look('[data-report-state=ASSIGNED] > p', '已派单，办理时限开始计算。', 'It is assigned, and the deadline is running.'),
    ],
  },
  {
    phone: worker,
    path: '/reports/{record}',
    steps: [
      click(
        'section.card > .button.wide',
        '您是城管外勤，已到现场清运。照片和办理结果已填入示例，提交结果。',
        'You are the field worker, and have cleared the site. The tour has entered a photo and a note. Submit them.',
        {
          examples: [
            { field: firstPhoto, value: afterPhoto },
            { field: field('reports.fix.note'), value: '垃圾已清运，路面已冲洗。' },
          ],
        },
      ),
      look(
        '[data-report-state=FIXED]',
        '结果已反馈，是否解决由居民确认。',
        'The result is sent. The resident decides whether it is solved.',
      ),
    ],
  },
  {
    phone: tourStarts.report.phone,
    path: '/',
    steps: [
      click('a[data-id="{record}"]', '您的随手拍有了结果，打开查看。', 'Your report has an answer. Open it.'),
      click(button('reports.word.confirm'), '对比前后照片，确认解决。', 'Compare the photos, and confirm that it is solved.'),
      click('dialog fieldset label', '评价本次办理。', 'Rate the work.'),
      click(button('reports.send', 'dialog'), '提交评价。', 'Submit your rating.'),
      look(
        { css: '.stands', text: { zh: '已解决', en: 'Resolved' } },
        '问题已解决。从上报到办结，每一步都有记录。',
        'The problem is solved, and every step from the report to the result is on record.',
      ),
    ],
  },
]
