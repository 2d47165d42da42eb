/** How the big screen's charts differ: gradients for a dark ground, and a ring with its figures beside it, which can be read from afar. */
import type { Box } from './tileMapOptions.ts'

/** A gradient from a `#rrggbb` colour to a fainter one, downwards or to the left. @param alphas two hex digits for each end */
export const fade = (colour: string, alphas: readonly [string, string], isSideways = false): object => ({
  type: 'linear',
  ...(isSideways ? { x: 1, y: 0, x2: 0, y2: 0 } : { x: 0, y: 0, x2: 0, y2: 1 }),
  colorStops: alphas.map((alpha, offset) => ({ offset, color: colour + alpha })),
})

export function ringOptions(
  slices: readonly { name: string; value: number; text: string | undefined }[],
  { width, height }: Box,
  textStyle: { fontSize: number },
  figureColour: string,
): object {
  const { fontSize } = textStyle
  const radius = Math.min(0.46 * height, 0.19 * width)
  const figureWidth = Math.min(4.5, 0.5 + 0.7 * Math.max(0, ...slices.map(({ text = '' }) => text.length))) * fontSize
  const nameWidth = Math.min(12 * fontSize, width - 2 * radius - figureWidth - 3 * fontSize)
  const fit = (name: string) => {
    const most = Math.floor(nameWidth / fontSize / (/^[ -~]*$/.test(name) ? 0.55 : 1))
    return name.length > most ? `${name.slice(0, most - 1)}…` : name
  }
  const left = (width - 2 * radius - nameWidth - figureWidth - 2.5 * fontSize) / 2
  return {
    legend: {
      orient: 'vertical',
      left: left + 2 * radius + fontSize,
      top: 'middle',
      padding: 0,
      selectedMode: false,
      icon: 'circle',
      itemWidth: 0.7 * fontSize,
      itemHeight: 0.7 * fontSize,
      itemGap: Math.max(0, Math.min(fontSize, height / slices.length - 1.25 * fontSize)),
      textStyle: {
        ...textStyle,
        rich: {
          name: { ...textStyle, width: nameWidth },
          figure: { ...textStyle, width: figureWidth, align: 'right', color: figureColour, fontWeight: 700 },
        },
      },
      formatter: (name: string) => `{name|${fit(name)}}{figure|${slices.find((slice) => slice.name === name)?.text}}`,
    },
    series: [
      {
        type: 'pie',
        center: [left + radius, '50%'],
        radius: [0.64 * radius, radius],
        padAngle: slices.length > 1 ? 2 : 0,
        data: slices,
        label: { show: false },
        silent: true,
      },
    ],
  }
}
