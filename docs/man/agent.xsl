<?xml version="1.0"?>
<!-- SPDX-License-Identifier: GPL-2.0-or-later -->
<!--
Turns a resource agent's metadata into its manual page, ocf_vmtwin_NAME(7), as scdoc(5) text:

	build/ra/NAME meta-data | xsltproc -novalid docs/man/agent.xsl - | scdoc

In the agent's description, an empty line ends a paragraph, and a line that begins with "pcs " is shown as a command.
-->
<xsl:stylesheet version="1.0" xmlns:xsl="http://www.w3.org/1999/XSL/Transform">
<xsl:output method="text" encoding="UTF-8"/>

<xsl:template match="/resource-agent">
	<xsl:value-of select="concat('ocf_vmtwin_', @name, '(7)&#10;&#10;# NAME&#10;&#10;ocf\_vmtwin\_', @name, ' - ')"/>
	<xsl:apply-templates select="shortdesc"/>

	<xsl:text>&#10;&#10;# SYNOPSIS&#10;&#10;</xsl:text>
	<xsl:value-of select="concat('*pcs resource create* _ID_ *ocf:vmtwin:', @name, '*')"/>
	<xsl:apply-templates select="parameters/parameter" mode="synopsis"/>

	<xsl:text>&#10;&#10;# DESCRIPTION&#10;&#10;</xsl:text>
	<xsl:call-template name="lines"><xsl:with-param name="text" select="concat(longdesc, '&#10;')"/></xsl:call-template>

	<xsl:text>&#10;# PARAMETERS&#10;</xsl:text>
	<xsl:apply-templates select="parameters/parameter"/>

	<xsl:text>&#10;# ACTIONS&#10;&#10;The agent recommends these times. *pcs*(8) and *vmtwin-config*(8) write timeouts into the</xsl:text>
	<xsl:text> cluster's configuration. Pacemaker uses only those, and allows 20 s if there is none.&#10;&#10;</xsl:text>
	<xsl:text>[[ action&#10;:[ role&#10;:] timeout&#10;:] interval&#10;</xsl:text>
	<xsl:apply-templates select="actions/action"/>

	<xsl:text>&#10;# SEE ALSO&#10;&#10;*vmtwin*(8), *vmtwin-config*(8), *vmtwind*(8), *vmtwin-unit*(5), *pcs*(8)&#10;</xsl:text>
</xsl:template>

<xsl:template match="parameter" mode="synopsis">
	<xsl:text> </xsl:text>
	<xsl:if test="@required != 1">[</xsl:if>
	<xsl:text>*</xsl:text>
	<xsl:apply-templates select="@name"/>
	<xsl:value-of select="concat('*=_', content/@type, '_')"/>
	<xsl:if test="@required != 1">]</xsl:if>
</xsl:template>

<xsl:template match="parameter">
	<xsl:text>&#10;*</xsl:text>
	<xsl:apply-templates select="@name"/>
	<xsl:text>*&#10;&#9;</xsl:text>
	<xsl:apply-templates select="longdesc"/>
	<xsl:if test="@required = 1"> Required.</xsl:if>
	<xsl:if test="content/@default"> Default: <xsl:apply-templates select="content/@default"/>.</xsl:if>
	<xsl:if test="@reloadable = 1"> A change does not restart the resource.</xsl:if>
	<xsl:text>&#10;</xsl:text>
</xsl:template>

<xsl:template match="action">
	<xsl:value-of select="concat('|  ', @name, '&#10;:  ', @role, '&#10;:  ', @timeout, '&#10;:  ', @interval, '&#10;')"/>
</xsl:template>

<xsl:template match="shortdesc | longdesc | @*">
	<xsl:call-template name="escaped"><xsl:with-param name="text" select="normalize-space()"/></xsl:call-template>
</xsl:template>

<!-- TEXT ends with a newline. Commands that follow each other share one literal block. -->
<xsl:template name="lines">
	<xsl:param name="text"/>
	<xsl:param name="in-block" select="false()"/>
	<xsl:variable name="is-command" select="starts-with($text, 'pcs ')"/>
	<xsl:if test="$is-command and not($in-block)">&#10;```&#10;</xsl:if>
	<xsl:if test="$in-block and not($is-command)">```&#10;</xsl:if>
	<xsl:if test="$text">
		<xsl:call-template name="escaped"><xsl:with-param name="text" select="substring-before($text, '&#10;')"/></xsl:call-template>
		<xsl:text>&#10;</xsl:text>
		<xsl:call-template name="lines">
			<xsl:with-param name="text" select="substring-after($text, '&#10;')"/>
			<xsl:with-param name="in-block" select="$is-command"/>
		</xsl:call-template>
	</xsl:if>
</xsl:template>

<!-- scdoc takes \, * and _ for markup. -->
<xsl:template name="escaped">
	<xsl:param name="text"/>
	<xsl:variable name="plain" select="substring-before(concat(translate($text, '\*', '__'), '_'), '_')"/>
	<xsl:variable name="rest" select="substring($text, string-length($plain) + 1)"/>
	<xsl:value-of select="$plain"/>
	<xsl:if test="$rest">
		<xsl:value-of select="concat('\', substring($rest, 1, 1))"/>
		<xsl:call-template name="escaped"><xsl:with-param name="text" select="substring($rest, 2)"/></xsl:call-template>
	</xsl:if>
</xsl:template>
</xsl:stylesheet>
