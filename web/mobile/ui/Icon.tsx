/** SVG paths of the app's 24 × 24 outline icons. Icons are decorative; the text beside them gives the meaning. */
const paths = {
  home: 'M4 11.2 12 4.5l8 6.7V20h-5.2v-5.4H9.2V20H4z',
  people:
    'M9 11a3.2 3.2 0 1 0 0-6.4A3.2 3.2 0 0 0 9 11Zm-6 8.6c0-3.3 2.7-5.6 6-5.6s6 2.3 6 5.6M15.6 4.9a3.2 3.2 0 0 1 0 5.9m2.2 3.6c2 .8 3.2 2.7 3.2 5.2',
  person: 'M12 11.4a3.7 3.7 0 1 0 0-7.4 3.7 3.7 0 0 0 0 7.4ZM4.8 20c0-3.8 3.2-6.2 7.2-6.2s7.2 2.4 7.2 6.2',
  camera: 'M3.5 8h4L9 5.5h6L16.5 8h4v11h-17zm8.5 8.4a3.2 3.2 0 1 0 0-6.4 3.2 3.2 0 0 0 0 6.4Z',
  study: 'M12 6C10 4 6 4 3 5v14c3-1 7-1 9 1 2-2 6-2 9-1V5c-3-1-7-1-9 1zv14',
  news: 'M4 4h16v16H4zm4 4.5h8M8 12h8m-8 3.5h5',
  party: 'M5 4c5-2 9 3 15 1v10c-6 2-10-3-15-1zv17',
  work: 'M3 7h18v13H3zm6 0V4h6v3M3 13h18',
  services: 'M4 4h6v6H4zm10 10h6v6h-6zm0-10h6v6h-6zM4 14h6v6H4z',
  government: 'M3 9l9-5 9 5zm3 3v5m6-5v5m6-5v5M3 20h18',
  search: 'M11 4a7 7 0 1 0 0 14 7 7 0 0 0 0-14zm5 12 4 4',
  bell: 'M4 17l2-3V9a6 6 0 0 1 12 0v5l2 3zm6 4h4',
  check: 'm4 12 6 6L20 7',
  clock: 'M12 3a9 9 0 1 0 0 18 9 9 0 0 0 0-18zm0 4v5l3 2',
  back: 'M14.5 5 7.5 12l7 7',
  forward: 'm9.5 5 7 7-7 7',
  down: 'm5 9.5 7 7 7-7',
  close: 'm6 6 12 12M18 6 6 18',
  plus: 'M12 5v14M5 12h14',
  up: 'm5 14.5 7-7 7 7',
  speak: 'M4.5 9.5v5h3.3l4.7 4V5.5l-4.7 4zm11.2-1a5 5 0 0 1 0 7m2.6-9.6a8.6 8.6 0 0 1 0 12.2',
  listen: 'M12 14.5a2.8 2.8 0 0 0 2.8-2.8V7a2.8 2.8 0 0 0-5.6 0v4.7a2.8 2.8 0 0 0 2.8 2.8Zm-6-3a6 6 0 0 0 12 0M12 17.5V21',
  code: 'M4.5 4.5h5.6v5.6H4.5zm9.4 0h5.6v5.6h-5.6zm-9.4 9.4h5.6v5.6H4.5zm9.4 0h2.2v2.2h-2.2zm3.4 3.4h2.2v2.2h-2.2z',
  list: 'M9 6.5h10.5M9 12h10.5M9 17.5h10.5M4.8 6.5h.4m-.4 5.5h.4m-.4 5.5h.4',
  write: 'M5 19l.9-4L16 4.9l3.1 3.1L9 18.1zm8.6-11.7 3.1 3.1',
} as const

export function Icon({ name }: { name: keyof typeof paths }) {
  return (
    <svg className="icon" viewBox="0 0 24 24" width="24" height="24" aria-hidden="true" focusable="false">
      <path d={paths[name]} fill="none" stroke="currentColor" strokeWidth="1.7" strokeLinecap="round" strokeLinejoin="round" />
    </svg>
  )
}
