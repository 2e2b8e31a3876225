<?xml version="1.0"?>
<!--> <old a="1"
  b="2"> -->
<!DOCTYPE safe [ <!-- <!ENTITY a "b"> --> ]>
<?note <x y="1"> ?>
<safe xmlns:k="urn:k">
  <service xmlns:j='urn:j'
      mode = 'mirror'
      k:note="a > 'b'
        c"
      xmlnsx="1"
      maxloop="4">
    <failover><![CDATA[ <a b="c">
      ]]><![CDATA[ ' ]]></failover>
    <errd></errd
    ><rfs
        async="second"><replicated
          dir="/srv/vm1"/>
    </rfs>
    <user><var name="VM_NAME" value="vm1"/></user>
  </service>
</safe>
