/** Configures Ant Design: light and dark colours, the user's language, and the CSP nonce. */
import { ConfigProvider, theme as antd, type ThemeConfig } from 'antd'
import enUS from 'antd/locale/en_US'
import zhCN from 'antd/locale/zh_CN'
import { type ReactNode, useMemo } from 'react'
import { useLanguage } from '../../shared/i18n.ts'
import { type Theme, useColours, useLargeText, useTheme } from '../../shared/appearance.ts'
import type { Colours } from '../../shared/tokens.ts'

const nonce = document.querySelector<HTMLMetaElement>('meta[name="csp-nonce"]')?.content ?? ''

/** Input borders need a 3:1 contrast with their background. The stylesheet has the same colours as `--edge`. */
const borderColours: Record<Theme, string> = { light: '#878e99', dark: '#6b7380' }

function themeOf(name: Theme, largeText: boolean, colours: Colours): ThemeConfig {
  // The brand colour is red, so a focused field in that colour would look like an error.
  const field = { activeBorderColor: colours.service, hoverBorderColor: colours.service }
  return {
    algorithm: name === 'dark' ? antd.darkAlgorithm : antd.defaultAlgorithm,
    token: {
      // Turn animation off here. If only CSS shortened it, popups would open off screen.
      motion: !window.matchMedia('(prefers-reduced-motion: reduce)').matches,
      colorPrimary: colours.accent,
      colorPrimaryHover: colours.accent,
      colorPrimaryActive: colours.accent,
      colorPrimaryBg: colours.accentSoft,
      // The focus ring of buttons, and the halo of a focused field.
      colorPrimaryBorder: colours.service,
      controlOutline: `${colours.service}33`,
      colorInfo: colours.service,
      colorLink: colours.service,
      colorLinkHover: colours.service,
      colorLinkActive: colours.service,
      colorTextLightSolid: colours.accentInk,
      colorSuccess: colours.ok,
      colorWarning: colours.wait,
      colorError: colours.bad,
      // antd derives grey backgrounds from colours as dark as ours, so alerts get a tint of 8 %.
      colorSuccessBg: `${colours.ok}14`,
      colorWarningBg: `${colours.wait}14`,
      colorErrorBg: `${colours.bad}14`,
      colorErrorBorderHover: colours.bad,
      colorText: colours.ink,
      colorTextSecondary: colours.ink2,
      colorTextTertiary: colours.ink2,
      colorTextPlaceholder: colours.ink3,
      colorTextDisabled: colours.ink3,
      colorBgLayout: colours.ground,
      colorBgContainer: colours.surface,
      colorBgElevated: colours.surface,
      colorBorder: borderColours[name],
      colorBorderSecondary: colours.line,
      colorSplit: colours.line,
      controlItemBgActive: colours.accentSoft,
      // Keep the label of a loading button readable.
      opacityLoading: 1,
      borderRadius: 6,
      borderRadiusLG: 8,
      fontFamily: 'inherit',
      fontSize: largeText ? 19 : 14,
      controlHeight: largeText ? 43 : 32,
      motionDurationFast: '0.08s',
      motionDurationMid: '0.12s',
      motionDurationSlow: '0.16s',
    },
    components: {
      Input: field,
      InputNumber: field,
      Select: field,
      Tabs: { itemColor: colours.ink2, horizontalItemGutter: 24, horizontalItemPadding: '6px 0 9px' },
      Menu: {
        itemHeight: largeText ? 46 : 38,
        itemMarginBlock: 2,
        itemMarginInline: 8,
        activeBarBorderWidth: 0,
        subMenuItemBg: 'transparent',
        itemSelectedColor: colours.accent,
        subMenuItemSelectedColor: colours.accent,
      },
      Button: { primaryShadow: 'none', defaultShadow: 'none', dangerShadow: 'none', fontWeight: 500 },
    },
  }
}

export function ThemeProvider({ children }: { children: ReactNode }) {
  const name = useTheme()
  const language = useLanguage()
  const largeText = useLargeText()
  const colours = useColours()
  const theme = useMemo(() => themeOf(name, largeText, colours), [name, largeText, colours])
  return (
    <ConfigProvider
      csp={{ nonce }}
      theme={theme}
      locale={language === 'zh' ? zhCN : enUS}
      button={{ autoInsertSpace: false }}
      wave={{ disabled: true }}
    >
      {children}
    </ConfigProvider>
  )
}
